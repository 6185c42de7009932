// Keep what is typed until the server has it: send only when it answers, and hold a draft in the browser.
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

function holdDraft(form, key, notice) {
  const stored = withStorage(() => JSON.parse(localStorage.getItem(key))) ?? {};
  const draft = new Map(Object.entries(stored).filter(([name, text]) => form.elements[name]?.value !== text));
  const store = () => withStorage(() => localStorage.setItem(key, JSON.stringify(Object.fromEntries(draft))));
  const answersOurForm = document.querySelector(".message.error, .entry .problem") !== null;
  if (answersOurForm) { // what was refused is in the fields again, and the rest is saved
    draft.clear();
    for (const { name, value } of form.querySelectorAll(":is(.unsaved, .entry) [name]")) {
      if (name in stored) draft.set(name, value);
    }
    store();
  }
  notice.hidden = answersOurForm || draft.size === 0;
  form.addEventListener("input", ({ target }) => {
    if (["file", "password", "checkbox"].includes(target.type)) return;
    draft.set(target.name, target.value);
    store();
  });
  notice.querySelector(".recover").addEventListener("click", () => {
    for (const [name, text] of draft) {
      const field = form.elements[name];
      if (!field) continue;
      field.value = text;
      field.closest("details")?.setAttribute("open", "");
      field.dispatchEvent(new Event("input", { bubbles: true }));
    }
    notice.hidden = true;
  });
  notice.querySelector(".forget").addEventListener("click", () => {
    draft.clear();
    store();
    notice.hidden = true;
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
  holdDraft(form, key, keeper.querySelector(".draft"));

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
