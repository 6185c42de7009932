"""The compiler: it turns the model into a compiled covenant with proved formulas, or into diagnostics.

Terms that its modules share:

- A *shape* is an object of `model/`: a covenant, criterion or line as it was written.
- A *path* leads to a value of a file by keys and indices, such as `("contents", 0, "title")`.
- *Problems* collects the diagnostics of a file. A function that fails adds its own and returns None.
- The *scope* holds the measures and rules that a line may name, and the problems.
"""
