- unit: "all-met"
  total: "10"
  criteria: {"1.1": "10"}
  because: "40/40, 4/4 and 5/5: the mean of 1, 1, 1 is 1."
- unit: "exceeded"
  total: "10"
  criteria: {"1.1": "10"}
  because: "80/40, 12/4 and 50/5 count as 1 each."
- unit: "one-exceeds-one-fails"
  total: "8.33"
  criteria: {"1.1": "25/3"}
  because: "(1 + 2/4 + 1) / 3 = 5/6 of 10: an excess makes up for nothing."
- unit: "just-below"
  total: "9.92"
  criteria: {"1.1": "119/12"}
  because: "(39/40 + 1 + 1) / 3 = 119/120 of 10."
- unit: "nothing"
  total: "0"
  criteria: {"1.1": "0"}
  because: "0/40, 0/4, 0/5."
- unit: "negative-growth"
  total: "6.67"
  criteria: {"1.1": "20/3"}
  because: "(1 + 1 + 0) / 3 = 2/3 of 10: below zero counts as nothing done."
- unit: "target-zero"
  total: "10"
  criteria: {"1.1": "10"}
  because: "The targets 0 for models and growth are met whatever was done."
- unit: "target-negative"
  total: "5"
  criteria: {"1.1": "5"}
  because: "-30 misses the target -5 by more than its size, and earns nothing: (20/40 + 1 + 0) / 3 = 1/2 of 10."
