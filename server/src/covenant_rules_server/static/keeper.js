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

// The page after a form says whether it was saved.
export function forgetSavedDraft() {
  withStorage(() => {
    if (document.querySelector(".message.success")) localStorage.removeItem(sessionStorage.getItem(SENT));
    sessionStorage.removeItem(SENT);
  });
}

function holdDraft(form, key, keeper) {
  const offer = keeper.querySelector(".draft");
  const unplaced = keeper.querySelector(".unplaced");
  const draft = new Map(Object.entries(withStorage(() => JSON.parse(localStorage.getItem(key))) ?? {}));
  const store = () => withStorage(() => localStorage.setItem(key, JSON.stringify(Object.fromEntries(draft))));
  const answersOurForm = document.querySelector(".message.error, .entry .problem") !== null;
  const questionOf = questionsIn(form);
  const fields = () => [...form.querySelectorAll("[name]")];
  for (const field of fields()) {
    const question = questionOf(field);
    if (!draft.has(question)) continue;
    // What was refused is in the fields again, and the rest is saved.
    if (answersOurForm && field.closest(".unsaved, .entry")) draft.get(question).text = field.value;
    else if (answersOurForm || draft.get(question).text === field.value) draft.delete(question);
  }
  if (answersOurForm) store();
  offer.hidden = answersOurForm || draft.size === 0;

  form.addEventListener("input", ({ target }) => {
    if (["file", "password", "checkbox"].includes(target.type)) return;
    draft.set(questionOf(target), { text: target.value, description: describe(target) });
    store();
  });
  offer.querySelector(".recover").addEventListener("click", () => {
    const list = unplaced.querySelector("ul");
    for (const [question, typed] of draft) {
      const field = fields().find((one) => questionOf(one) === question); // a list of tasks grows as it is filled
      if (field) {
        field.value = typed.text;
        field.closest("details")?.setAttribute("open", "");
        field.dispatchEvent(new Event("input", { bubbles: true }));
      } else if (typed.text !== "") {
        // Earlier versions kept the bare text under the name of its field.
        list.appendChild(document.createElement("li")).textContent = typed.description ?? `${question}: ${typed}`;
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

export function keepTyping(keeper) {
  const form = keeper.closest("form");
  const key = `${PREFIX}${keeper.dataset.member}:${form.action.split("#")[0]}`;
  let hasUnsaved = form.querySelector(".unsaved") !== null;
  let isCleared = false;
  holdDraft(form, key, keeper);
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
