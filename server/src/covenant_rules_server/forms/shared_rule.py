"""One rule for many assigned targets: the rule on top, and a line for each row."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Sequence
from contextlib import suppress
from fractions import Fraction
from typing import Any

import covenant_rules as cr
from attrs import evolve
from django import forms
from django.utils.translation import gettext_lazy as _

from covenant_rules_server.forms import assigned_target
from covenant_rules_server.forms.drafts import DraftForm, put
from covenant_rules_server.forms.fields import AMOUNT, StepField, ValueField
from covenant_rules_server.forms.open_rows import (
    describe_differences,
    differing_words,
    open_rows,
    reworded_criteria,
    settle_rows,
    with_confirmed,
)
from covenant_rules_server.forms.rule_examples import Example, worked_examples
from covenant_rules_server.forms.slot_rule import rule_fields, step_settings
from covenant_rules_server.forms.target_groups import AMOUNTS, Group, TargetRow, groups_of, target_rows
from covenant_rules_server.services.editions import Draft
from covenant_rules_server.state.targets import RULE_LABELS
from covenant_rules_server.wording import open_question, printed_number

OF_A_ROW = ("counted_in", "better", "adds_up")
NEEDED = _("Cách tính đã chọn cần ô này.")


class SharedRuleForm(DraftForm):
    """The rule of the group that holds the criterion *name*, or of the first group. Each row stores it for itself."""

    title = _("Quy tắc chung của các chỉ tiêu")
    intro = _("Dành cho các chỉ tiêu mà mỗi đơn vị được giao một mức. Đạt chỉ tiêu thì được đủ điểm chuẩn.")
    template = "shared_rule.html"

    def __init__(self, data: Any, files: Any, draft: Draft, name: str = "") -> None:
        self.covenant = draft.rules.definition("covenant")
        self.rows = list(target_rows(self.covenant))
        groups = groups_of(self.rows) or [Group([], {})]
        self.group = next((group for group in groups for row in group.rows if row.id == name), groups[0])
        self.other_groups = [group for group in groups if group is not self.group]
        wordings = Counter(row.wording for row in self.group.rows if row.wording)
        self.paragraph = max(wordings, key=lambda wording: (wordings[wording], -len(wording)), default="")
        self.example_points = self.group.rows[0].points if self.group.rows else Fraction(100)
        self.examples: list[Example] = []
        self.shown_rule = ""
        self.has_unseen_example = False
        super().__init__(data, files, draft)

    def add_fields(self) -> None:
        """Add the rule with its words, and the three questions of each row."""
        self.fields["wording"] = ValueField(
            label=_("Quy định, viết bằng lời"),
            help_text=_("Lời này chỉ được in ra. Điểm được tính theo các ô bên dưới."),
            initial=self.paragraph,
            widget=forms.Textarea({"rows": 4}),
        )
        rule = rule_fields(self.group.rule or None)
        for name in AMOUNTS:
            rule[name] = StepField(AMOUNT, label=RULE_LABELS[name], initial=self.group.rule.get(name))
        rule["each"].help_text = _("Ghi 2 là 2 điểm; ghi 2% là 2% điểm chuẩn của từng dòng. Không thưởng thì để trống.")
        rule["most"].help_text = _("Của mỗi dòng, cũng bằng điểm hoặc % điểm chuẩn.")
        for name in RULE_LABELS:
            self.fields[name] = rule[name]
        self.scored_rows = [row.id for row in self.group.rows if not row.is_waiting]
        self.fields["words_hold"] = forms.BooleanField(
            label=_("Lời quy định đúng với quy tắc này"),
            help_text=" ".join(describe_differences(self.draft, self.scored_rows)),
            required=False,
        )
        self.remarks = self._remarks()
        self.member_lines = [(row, self._add_row(row)) for row in self.group.rows]
        self.other_lines = [(row, self._add_row(row)) for row in self.rows if row not in self.group.rows]
        for field in self.fields.values():
            field.widget.attrs.pop("class", None)  # by which a criterion's page hides them
        if self.group.rule and not self.is_bound:
            self._work_examples({name: rule[name].initial or "" for name in RULE_LABELS})

    def _add_row(self, row: TargetRow) -> list[forms.BoundField]:
        fields = assigned_target.indicator_fields(row.known if row in self.group.rows else evolve(row.known, better=""))
        for name in OF_A_ROW:
            fields[name].help_text = ""
            self.fields[f"{name}:{row.id}"] = fields[name]
        return [self[f"{name}:{row.id}"] for name in OF_A_ROW]

    def _remarks(self) -> dict[str, list[str]]:
        """Return the words and open questions of each row that not all have, since saving settles them too."""
        remarks = {
            row.id: [row.wording.replace(self.paragraph, "").strip(";. \n") or row.known.more] for row in self.rows
        }
        for open_row in open_rows(self.draft):
            if open_row.get("criterion") in remarks:
                remarks[open_row["criterion"]] += map(open_question, open_row["questions"])
        counts = Counter(remark for row in self.group.rows for remark in remarks[row.id][1:])
        common = {remark for remark, count in counts.items() if count == len(self.group.rows) > 1}
        return {name: [text for text in texts if text and text not in common] for name, texts in remarks.items()}

    def visible_fields(self) -> list[forms.BoundField]:
        """Return the fields of the rule; the box for its words only where they may have to be confirmed."""
        names = ["wording", *RULE_LABELS]
        has_signed_words = any(row.wording and not row.is_waiting for row in self.group.rows)
        is_doubted = self.fields["words_hold"].help_text or "wording" in self.errors
        if has_signed_words or is_doubted or "words_hold" in self.data:
            names.append("words_hold")
        return [self[name] for name in names]

    def shows_others(self) -> bool:
        """Say whether the rows outside the group are unfolded."""
        is_used = self.is_bound and any(self._changed(row) for row, _fields in self.other_lines)
        return is_used or not self.group.rows

    def is_valid(self) -> bool:
        """Say whether to save, which waits until the head has seen an example of just this rule."""
        return super().is_valid() and "preview" not in self.data and not self.has_unseen_example

    def clean(self) -> None:
        """Work the examples, and make the edit unless only they were asked for."""
        typed = self.cleaned_data
        if typed.get("below") == "":
            self.add_error("below", NEEDED)
        if typed.get("most") and typed.get("each") == "":
            self.add_error("each", NEEDED)
        if self.errors:
            return
        self._work_examples(typed)
        if "preview" in self.data:
            return
        self.has_unseen_example = self._is_rule_changed() and self.data.get("shown") != self.shown_rule
        for row in self.rows:
            self._check_row(row)
        super().clean()

    def _work_examples(self, typed: dict[str, Any]) -> None:
        self.shown_rule = " ".join(typed[name] for name in RULE_LABELS)
        rule = {"below": typed["below"]}
        if typed["each"]:
            amounts = {name: typed[name] for name in AMOUNTS}
            rule |= {name: value for name, value in (step_settings(typed) | amounts).items() if value}
        # A step such as `1 tỷ` fits no example, and what is wrong with a rule is told when it is saved.
        with suppress(cr.CovenantError):
            self.examples = list(worked_examples(rule, self.example_points))

    def _is_rule_changed(self) -> bool:
        return any(name in self.changed_data for name in RULE_LABELS)

    def _changed(self, row: TargetRow) -> list[str]:
        return [name for name in OF_A_ROW if f"{name}:{row.id}" in self.changed_data]

    def _answers(self, row: TargetRow) -> dict[str, Any]:
        """Return the rule and the line of *row*, as its own page would send them."""
        typed = self.cleaned_data
        answers = {name: typed[name] for name in RULE_LABELS}
        answers |= {name: typed[f"{name}:{row.id}"] for name in OF_A_ROW}
        answers["indicator"] = row.known.name.removesuffix(f" ({answers['counted_in']})")
        answers["at_most"] = typed["most"]
        return answers

    def _check_row(self, row: TargetRow) -> None:
        answers = self._answers(row)
        if not answers["better"] and set(self._changed(row)) <= {"better"}:
            return
        try:
            assigned_target.check_answers(answers, row.known)
        except forms.ValidationError as error:
            for name, problems in error.message_dict.items():
                self.add_error(f"{name}:{row.id}", f"{row.title}: {problems[0]}")

    def edit(self) -> Draft:
        """Give the rule to each row that has a direction. A target keeps its levels and its figures."""
        chosen = [row for row in self.rows if self.cleaned_data[f"better:{row.id}"]]
        if not chosen:
            raise forms.ValidationError(_("Chọn “Cao hay thấp là tốt” cho ít nhất một dòng."))
        # The fields may show a per cent that was only guessed. All rows come to store it, or none.
        is_stated = self._is_rule_changed() or any(row.is_waiting or row not in self.group.rows for row in chosen)
        reworded = reworded_criteria(self.draft)
        self._reword_exceptions(chosen)
        edited_rows = []
        doubted = set()
        for row in chosen:
            is_member = row in self.group.rows
            awaits_rule = row.id in reworded and self._has_paragraph(row)
            has_new_words = self._write_words(row)
            is_rescored = self._write_rule(row, is_stated=is_stated)
            is_settled = awaits_rule and self.cleaned_data["words_hold"]
            if is_rescored or has_new_words or is_settled:
                edited_rows.append(row)
            # A first rule is the head's reading of the words. Later, one of the two seldom changes alone.
            may_differ = self._is_rule_changed() != has_new_words
            if not is_member:
                may_differ = self.cleaned_data["wording"] != row.wording
            if row.wording and not (row.is_waiting or awaits_rule) and may_differ:
                doubted.add(row.id)

        remaining = self._settle(edited_rows)
        levels = assigned_target.fitting_levels(self.draft.rules, self.covenant)
        edited = self.with_parts(covenant=self.covenant, registrations=levels)
        doubted.update(differing_words(edited))
        self._check_words(edited, [row for row in edited_rows if row.id in doubted])
        confirmed = [row.id for row in edited_rows]
        if self.cleaned_data["words_hold"]:
            confirmed += self.scored_rows
        return evolve(with_confirmed(self, edited, confirmed), open_rows=remaining)

    def _write_rule(self, row: TargetRow, *, is_stated: bool) -> bool:
        """Give *row* the rule and the answers of its line, and say whether any of them is new to it."""
        answers = self._answers(row)
        stored = {"each": row.amounts.get("each", ""), "at_most": row.amounts.get("most", "")}
        if not is_stated:
            answers |= stored
        is_new = self._is_rule_changed() or row.is_waiting or row not in self.group.rows
        if not (is_new or self._changed(row)) and stored.items() <= answers.items():
            return False
        assigned_target.write_assigned(self.covenant, row.node, answers, self._changed(row), row.known)
        return True

    def _around_paragraph(self, row: TargetRow) -> list[str]:
        """Return the words of *row*, split where they hold the group's paragraph; `Điều 12` lacks `Điều 1`."""
        return re.split(rf"(?<!\w){re.escape(self.paragraph)}(?!\w)", row.wording)

    def _has_paragraph(self, row: TargetRow) -> bool:
        return bool(self.paragraph) and len(self._around_paragraph(row)) > 1

    def _write_words(self, row: TargetRow) -> bool:
        """Give the typed words to a row that joins, or had the old ones or none; say whether they are new to it."""
        before = row.wording
        typed = self.cleaned_data["wording"]
        is_reworded = typed != cr.read_value(self.paragraph)
        has_other_lines = row.known.more or (row.known.measure and row.node.get("lines"))
        joins = row not in self.group.rows
        if self._has_paragraph(row):
            if is_reworded:
                put(row.node, "wording", typed.join(self._around_paragraph(row)).strip())
        elif not has_other_lines and typed and (joins or (is_reworded and not before)):
            put(row.node, "wording", typed)
        return row.wording != before

    def _reword_exceptions(self, chosen: Sequence[TargetRow]) -> None:
        """Give new words also to the few other rows that quote the paragraph, so that no paper prints both."""
        quoting = [row for row in self.rows if self._has_paragraph(row)]
        exceptions = [row for row in quoting if row not in chosen and row not in self.group.rows]
        if 2 * len(exceptions) >= len(quoting):
            return  # this group may itself be the exception
        for row in exceptions:
            if self._write_words(row):
                self.notices.append(_("{}: lời quy định đã đổi, còn cách tính vẫn như cũ.").format(row.title))

    def _settle(self, rows: Sequence[TargetRow]) -> list[dict[str, Any]]:
        """Close what the import left open about the rule of *rows*; return the open rows that remain."""
        for row in rows:
            review = row.node.get("review") or {}
            put(row.node, "review", {key: value for key, value in review.items() if key == "open"})
        new = {row.id for row in rows if not row.known.measure}
        answered = new | reworded_criteria(self.draft).intersection(row.id for row in rows)
        stated = {row.id for row in self.rows if assigned_target.is_assigned(row.node)}
        for position, open_row in enumerate(open_rows(self.draft)):
            marks = set(open_row.get("marks", ()))
            is_of_heading = marks <= stated and not marks.isdisjoint(new)
            self.cleaned_data[f"row-{position}"] = open_row.get("criterion") in answered or is_of_heading
        remaining, _settled = settle_rows(self, self.covenant)
        return remaining

    def _check_words(self, edited: Draft, doubted: Sequence[TargetRow]) -> None:
        if doubted and not self.cleaned_data["words_hold"]:
            message = _(
                "Lời quy định có thể không khớp với quy tắc ở các dòng: {}. Sửa cho khớp nhau; "
                "nếu đã khớp, đánh dấu “Lời quy định đúng với quy tắc này”."
            )
            numbers = ", ".join(printed_number(row.id) or row.title for row in doubted)
            ids = {row.id for row in doubted}
            differing = differing_words(edited)
            self.told_differences.update(differing[name] for name in ids & differing.keys())
            problems = [message.format(numbers), *describe_differences(edited, ids)]
            raise forms.ValidationError({"wording": " ".join(problems)})
