// Every page works without scripts. They add points while typing, and keep typed text until it is saved.
import { forgetAllDrafts, forgetSavedEntries, keepTyping } from "./keeper.js";
import { showPoints } from "./points.js";

const PATIENCE = 15_000; // milliseconds, after which somebody who stopped a request may send it again
const sentAt = new Map();

// A list of tasks always ends with an empty row.
function extendTasks({ target }) {
  const row = target.closest(".task:last-child");
  if (!row) return;
  const next = row.cloneNode(true);
  for (const input of next.querySelectorAll("input")) {
    input.name = input.name.replace(/\d+$/, (position) => Number(position) + 1);
    input.value = "";
  }
  row.after(next);
}

// A ready indicator is described in place of an own one, whose text comes back if the choice is undone.
function describeIndicator({ target }) {
  if (!target.matches(".cell-use > select")) return;
  const row = target.parentElement.parentElement;
  row.querySelector(".indicator").textContent = target.selectedOptions[0]?.dataset.description ?? "";
  for (const box of row.querySelectorAll(":is(.cell-title, .cell-unit, .cell-way, .cell-merge) > [name^='value:']")) {
    const ownText = box.value || (box.dataset.ownText ?? "");
    if (!ownText) continue;
    box.dataset.ownText = target.value ? ownText : "";
    box.value = target.value ? "" : ownText;
    box.dispatchEvent(new Event("input", { bubbles: true }));
  }
}

function showFileNames({ target }) {
  if (!target.matches(".attach input") || !target.files.length) return;
  target.previousElementSibling.textContent = [...target.files].map((file) => file.name).join(", ");
}

function offerSelectAll(button) {
  button.hidden = false;
  button.addEventListener("click", () => {
    for (const box of button.form.querySelectorAll("[type=checkbox]")) box.checked = true;
  });
}

// A double click must not open two blocs. No posted form answers with a file, so its page is about to be left.
function sendOnce(event) {
  const form = event.target;
  // A field named `method` hides the form's property of that name.
  if (event.defaultPrevented || form.getAttribute("method") !== "post") return;
  if (Date.now() - (sentAt.get(form) ?? 0) < PATIENCE) event.preventDefault();
  else sentAt.set(form, Date.now());
}

document.addEventListener("submit", sendOnce);
document.addEventListener("input", () => sentAt.clear());
window.addEventListener("pageshow", ({ persisted }) => { if (persisted) sentAt.clear(); }); // Back revives the page
document.addEventListener("input", extendTasks);
document.addEventListener("input", describeIndicator);
document.addEventListener("change", showFileNames);
for (const form of document.querySelectorAll(".sign-out")) form.addEventListener("submit", forgetAllDrafts);
document.querySelectorAll("#select-all").forEach(offerSelectAll);
document.querySelectorAll("form[data-points]").forEach(showPoints);
const sent = forgetSavedEntries();
for (const keeper of document.querySelectorAll(".keeper")) keepTyping(keeper, sent);
