// Keep what is typed until the server has it: send only when it answers, and hold a draft in the browser.
import { describe, questionsIn } from "./questions.js";

const PREFIX = "draft:";
const SENT = "sent-draft";
const MAX_FILES = 60 * 2 ** 20; // bytes; the server ends a longer request before any page can explain

// A browser may refuse its storage; the form then works without drafts.
function withStorage(action) {
  try {
    return action();
  } catch {
    return null;
  }
}

// Signing in again in another tab changes the token.
export function refreshToken(form) {
  const field = form.elements.csrfmiddlewaretoken;
  field.value = /(?:^|; )csrftoken=(\w+)/.exec(document.cookie)?.[1] ?? field.value;
  return field.value;
}

export function forgetAllDrafts() {
  withStorage(() => {
    for (const key of Object.keys(localStorage)) if (key.startsWith(PREFIX)) localStorage.removeItem(key);
  });
}

// The page after a form says whether it was saved. Return the key of that form's draft.
export function forgetSavedDraft() {
  return withStorage(() => {
    const sent = sessionStorage.getItem(SENT);
    if (document.querySelector(".message.success")) localStorage.removeItem(sent);
    sessionStorage.removeItem(SENT);
    return sent;
  });
}

// A form of figures or facts posts the version that it showed, as EDITION.FACTS.FIGURE. The server then asks before
// it replaces what a colleague saved since. A draft outlives editions, so only the last two numbers go back.
const isComparable = (version) => /^\d+\.\d+\.\d+$/.test(version ?? "");

function earlierVersion(shown, typedOn) {
  const earlier = typedOn.split(".");
  return shown.split(".").map((id, place) => (place ? Math.min(id, earlier[place]) : id)).join(".");
}

// A figure, its note and the cells of its tasks are saved as one, so a draft holds them together.
function fieldsOfRow(field) {
  const row = field.closest(".field");
  return row ? [...row.querySelectorAll("[name]:not([type=file])")] : [field];
}

function holdDraft(form, key, keeper, wasSent) {
  const offer = keeper.querySelector(".draft");
  const unplaced = keeper.querySelector(".unplaced");
  const draft = new Map(Object.entries(withStorage(() => JSON.parse(localStorage.getItem(key))) ?? {}));
  const store = () => withStorage(() => localStorage.setItem(key, JSON.stringify(Object.fromEntries(draft))));
  const wasRefused = wasSent && document.querySelector(".message.error, .entry .problem") !== null;
  const questionOf = questionsIn(form);
  const fields = () => [...form.querySelectorAll("[name]")];
  const seen = form.elements.seen;
  const shown = new Map(fields().map((field) => [field, field.value]));
  const hold = (field, description) => {
    draft.set(questionOf(field), { text: field.value, description, seen: seen?.value, over: shown.get(field) });
  };
  const isInPlace = (field) => (draft.get(questionOf(field))?.text ?? field.value) === field.value;

  for (const field of fields()) {
    const typed = draft.get(questionOf(field));
    if (!typed) continue;
    // What was refused is in the fields again, and the rest is saved.
    if (wasRefused && field.closest(".unsaved, .entry")) Object.assign(typed, { text: field.value, seen: seen?.value });
    else if (wasRefused || fieldsOfRow(field).every(isInPlace)) draft.delete(questionOf(field));
  }
  if (wasRefused) store();
  offer.hidden = wasRefused || draft.size === 0;

  form.addEventListener("input", ({ target }) => {
    if (["file", "password", "checkbox"].includes(target.type)) return;
    for (const field of fieldsOfRow(target)) {
      hold(field, field === target ? describe(field) : draft.get(questionOf(field))?.description);
    }
    store();
  });
  offer.querySelector(".recover").addEventListener("click", () => {
    const list = unplaced.querySelector("ul");
    const typedFields = new Map(draft); // filling a field in writes to the draft
    for (const field of fields().filter((one) => typedFields.has(questionOf(one)))) {
      for (const other of fieldsOfRow(field)) if (other.matches(".task *")) other.value = "";
    }
    for (const [question, typed] of typedFields) {
      const field = fields().find((one) => questionOf(one) === question); // a list of tasks grows as it is filled
      const isAsked = isComparable(typed.seen);
      if (field && (isAsked || [undefined, shown.get(field)].includes(typed.over))) {
        if (isAsked) seen.value = earlierVersion(seen.value, typed.seen);
        field.value = typed.text;
        field.closest("details")?.setAttribute("open", "");
        if (typed.text !== "" || !field.matches(".task *")) field.dispatchEvent(new Event("input", { bubbles: true }));
      } else if (typed.text !== "" && typed.description) {
        list.appendChild(document.createElement("li")).textContent = typed.description;
      }
    }
    offer.hidden = true;
    unplaced.hidden = !list.hasChildNodes();
  });
  offer.querySelector(".forget").addEventListener("click", () => {
    draft.clear();
    store();
    offer.hidden = true;
  });
  unplaced.querySelector(".forget").addEventListener("click", () => {
    const asked = new Set(fields().map(questionOf));
    for (const question of draft.keys()) if (!asked.has(question)) draft.delete(question);
    store();
    unplaced.hidden = true;
  });
}

// Return the class of the notice that says why the form cannot be sent now, or null.
async function findObstacle(form, { health, member }) {
  const files = [...form.querySelectorAll("[type=file]")].flatMap((input) => [...input.files]);
  if (files.reduce((size, file) => size + file.size, 0) > MAX_FILES) return "large";
  const answer = await fetch(health).then((response) => response.json()).catch(() => null);
  if (answer?.status !== "ok") return "away";
  return answer.member === member ? null : "stranger";
}

export function keepTyping(keeper, sentKey) {
  const form = keeper.closest("form");
  const key = `${PREFIX}${keeper.dataset.member}:${form.action.split("#")[0]}`;
  let hasUnsaved = form.querySelector(".unsaved") !== null;
  let isCleared = false;
  holdDraft(form, key, keeper, key === sentKey);
  // After Back, the browser itself would fill the fields in by their names.
  if (document.querySelector("[data-question]")) form.autocomplete = "off";

  form.addEventListener("input", () => { hasUnsaved = true; });
  window.addEventListener("beforeunload", (event) => { if (hasUnsaved) event.preventDefault(); });
  form.addEventListener("submit", async (event) => {
    if (isCleared) return;
    event.preventDefault(); // the browser's own error page would take the place of all that was typed
    const obstacle = await findObstacle(form, keeper.dataset);
    for (const notice of keeper.querySelectorAll(".problem")) notice.hidden = !notice.classList.contains(obstacle);
    if (obstacle) return;
    refreshToken(form);
    withStorage(() => sessionStorage.setItem(SENT, key));
    hasUnsaved = false;
    isCleared = true;
    form.requestSubmit(event.submitter);
    isCleared = false;
  });
}
