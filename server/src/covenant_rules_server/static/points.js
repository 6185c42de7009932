// Show the points of a form while somebody types. Only rows that are not saved are sent.
import { refreshToken } from "./keeper.js";

const PAUSE = 300; // milliseconds after the last key

async function askForPoints(form) {
  const body = new URLSearchParams({ csrfmiddlewaretoken: refreshToken(form) });
  for (const field of form.querySelectorAll(".unsaved [name]:not([type=file])")) body.append(field.name, field.value);
  const response = await fetch(form.dataset.points, { method: "POST", body }).catch(() => null);
  return response?.ok && !response.redirected ? response.json().catch(() => null) : null;
}

export function showPoints(form) {
  let timer;
  let latest = 0;

  async function update(showsProblems) {
    const asked = ++latest;
    const answer = await askForPoints(form);
    if (!answer || asked !== latest) return;
    for (const output of form.querySelectorAll("[data-node]")) {
      output.value = output.dataset.node ? (answer.nodes[output.dataset.node] ?? "—") : answer.total;
    }
    if (!showsProblems) return;
    for (const place of form.querySelectorAll("[data-problem]")) {
      place.textContent = answer.wrong[place.dataset.problem] ?? "";
    }
  }

  form.addEventListener("input", ({ target }) => {
    target.closest(".field")?.classList.add("unsaved");
    clearTimeout(timer);
    timer = setTimeout(update, PAUSE, true);
  });
  if (form.querySelector(".unsaved")) update(false);
}
