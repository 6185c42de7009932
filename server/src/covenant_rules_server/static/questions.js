// What a field asks. Its name cannot say that: it holds the number of a row, which an edit may give to another.

// Return the function that names the question of a field, alike in all editions.
export function questionsIn(form) {
  const keys = new Map();
  for (const { dataset } of form.querySelectorAll("[data-question]")) {
    keys.set(dataset.question, [...(keys.get(dataset.question) ?? []), dataset.key]);
  }
  return (field) => {
    const { question, key } = field.closest("[data-question]")?.dataset ?? {};
    if (!key) return JSON.stringify([question, field.name]);
    const alike = keys.get(question);
    // Rows that read alike are known only as long as all of them keep their numbers.
    if (alike.length > 1) return JSON.stringify([question, field.name, alike]);
    return JSON.stringify([question, field.name.replace(`:${key}`, "")]);
  };
}

// Return what a field holds; of chosen files, their names.
export function textOf(field) {
  return field.type === "file" ? [...field.files].map((file) => file.name).join(", ") : field.value;
}

// Return what was typed, after its criterion and its label.
export function describe(field) {
  const heading = field.closest(".field, .reason")?.parentElement.querySelector(":scope > h3")?.cloneNode(true);
  heading?.querySelector(".score")?.remove();
  const criterion = heading?.textContent ?? field.closest("[role=group]")?.getAttribute("aria-label");
  const label = field.getAttribute("aria-label") ?? field.labels[0]?.textContent;
  const text = field.selectedOptions?.[0]?.text ?? textOf(field);
  return [criterion, label, text].filter(Boolean).map((part) => part.trim()).join(": ");
}
