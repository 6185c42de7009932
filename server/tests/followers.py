"""People who do only the next thing that their first page offers. They enter figures where a page says one is due."""

import re
from fractions import Fraction
from urllib.parse import urlsplit

import covenant_rules as cr

from covenant_rules_server.models import Figure, Publication, Round, Signature, Votes
from covenant_rules_server.state import results
from covenant_rules_server.state.questions import questionnaire
from covenant_rules_server.state.snapshots import Snapshot

MAX_STEPS = 20  # for each person and round
MAX_TRIES = 8  # to find figures that fit together


def advice(person):
    """Return the words of the next thing in somebody's latest year, and its address if there is something to do."""
    offer = person.get("/years").main.find_class("next")[0].find_class("actions")[0]
    link = offer.find("a")
    return " ".join(offer.text_content().split()), None if link is None else link.get("href")


def do_next_thing(person, random):
    """Do it, and return the pages seen on the way; none if there is nothing to do but wait or read the results."""
    words, url = advice(person)
    if url is None or url.startswith("/results/"):
        return []
    print(words, url)  # shown if a test fails
    page = person.get(url)
    assert page.status == 200, (words, url)
    round_id, path = re.fullmatch(r"/rounds/(\d+)/(.*)", urlsplit(url).path).groups()
    snapshot = Snapshot.of(Round.objects.get(pk=round_id))
    if words.startswith("Trả lại"):
        return [page, person.submit(page, {"reason": "còn thiếu"}, having="reason")]
    if path.startswith("units/"):
        return [page, *finish_form(person, page, questionnaire(snapshot, path.removeprefix("units/")).by_key, random)]
    if path == "cross-scores":
        return [page, give_marks(person, page, snapshot, random)]
    if path == "votes":
        return [page, count_votes(person, page, snapshot, random)]
    if url.endswith("#units"):
        return [page, approve(person, page)]
    assert url.endswith("#publish"), (words, url)
    answer = person.submit(page, having="publish")
    return [page, answer if answer.url.startswith("/results/") else person.submit(answer, having="publish")]


def finish(people, random):
    """Let all take turns, in a drawn order, until nobody has anything to do."""
    idle = []  # those who found nothing to do since the last act
    for _ in range(MAX_STEPS * len(people) * Round.objects.count()):
        person = random.choice([person for person in people if person not in idle])
        before = count_acts()
        if pages := do_next_thing(person, random):
            assert count_acts() > before, f"the advice leads nowhere: {advice(person)}, {pages[-1].text[:600]}"
            idle.clear()
        else:
            idle.append(person)
        if len(idle) == len(people):
            return
    raise AssertionError(f"the advice goes round in a circle: {[advice(person) for person in people]}")


def count_acts():
    return sum(table.objects.count() for table in (Figure, Signature, Votes, Publication))


def assert_decided(year):
    """Find in the record of the year-end every total and rank, and every class and award that no tie leaves open."""
    publication = results.latest_publication(year, Round.Kind.FINAL)
    assert publication, "nobody has anything to do, yet the year is not published"
    standings = cr.verify(bytes(publication.record)).standings
    ranked = {registration.unit for registration in standings.bloc.registrations if registration.ranked}
    counted = [result for result in standings if result.unit in ranked and result.card.is_classified]
    assert [result.unit for result in counted if result.total is None] == []
    assert [result.unit for result in counted if result.rank is None and result.position.best] == []
    if len({result.total for result in counted}) == len(counted):
        assert [
            (verdict.name, verdict.who) for verdict in cr.conclude(standings).verdicts if verdict.state == "open"
        ] == []
    return standings


def finish_form(person, page, questions, random):
    """Fill in what is due, and hand the form in or confirm its appraisal."""
    pages = []
    for _ in range(MAX_TRIES):
        typed = {}
        for row in page.main.xpath(
            ".//div[contains(@class, ' due')][textarea or (contains(@class, ' cell') and (input or select))]"
        ):
            key = row.get("id")
            for box in row.xpath(
                "textarea | ../p[contains(@class, 'reason')]/textarea"
            ):  # the cells of a target share one
                typed[box.name] = f"theo sổ {random.random()}"
            is_empty = not row.xpath(".//input[@value != ''] | .//option[@selected]")
            is_figure = questions[key].kind in ("measure", "tasks")
            if is_figure and (is_empty or "wrong" in row.classes):
                typed |= answer_to(questions[key], random)
            elif key.startswith("points:") and "wrong" in row.classes:  # a later figure contradicts them
                typed[f"value:{key}"] = ""
        buttons = page.main.xpath(".//p[@class='after']/button")
        typed |= {button.get("name"): "" for button in buttons if button.get("name")}
        page = person.submit(page, typed, having="seen", to=buttons[0].get("formaction") if buttons else None)
        pages.append(page)
        assert "?ask=" not in page.url, f"the advice leads to shutting others out: {page.text[:300]}"
        if page.url.endswith("/review"):
            pages.append(person.submit(page, having="confirmed"))
        if not pages[-1].main.find_class("wrong"):
            break
    return pages


def answer_to(question, random):
    """Return the fields of a possible answer."""
    if question.kind == "tasks":
        task = {"task": "Soạn công văn", "coefficient": "1", "assigned": "10", "done": str(random.randint(0, 10))}
        return {f"{column}:{question.key}:0": text for column, text in task.items()}
    return {f"value:{question.key}": value_of(question, random)}


def value_of(question, random):
    quantity = question.quantity
    if question.choices:
        return random.choice(question.choices)[0]
    if quantity is None:
        return "Số lớp"
    if quantity.unit == "date":
        return "2020-06-15"
    low = Fraction(1 if quantity.low is None else quantity.low)
    high = low + 100 if quantity.high is None else min(Fraction(quantity.high), low + 100)
    return str(random.randint(min(int(low) + 1, int(high)), int(high)))


def give_marks(person, page, snapshot, random):
    typed = {}
    for field in page.main.xpath(
        ".//input[starts-with(@name, 'value:')][@value = ''] | .//select[not(option[@selected])]"
    ):
        unit, key = field.name.removeprefix("value:").split("/")
        typed[field.name] = value_of(questionnaire(snapshot, unit).by_key[key], random)
    return person.submit(page, typed)


def count_votes(person, page, snapshot, random):
    typed = {}
    for ballot in snapshot.rules.bloc.awards.ballots:
        winner = random.choice(snapshot.rules.bloc.registrations).unit
        typed |= dict.fromkeys((f"@present:{ballot.id}", f"{winner}:{ballot.id}"), str(ballot.members))
    return person.submit(page, typed)


def approve(person, page):
    """Approve all that are appraised, and tick those that are handed in; the page holds back what is too early."""
    submitted = page.main.xpath(".//tr[.//span[@class='status submitted']]//input/@value")
    return person.submit(page, {"appraised": "", "unit": submitted}, having="approve")
