// Connects a comparison and the reconciler's draft to the list of differences, and to the form of the final answers.
import type { Schemas } from '@evidenced/client';
import { useLayoutEffect, useMemo, useState } from 'preact/hooks';
import type { Comparison } from '../../components/answers/editor';
import { keyOf, type FormTree, type Question } from '../../rules/tree';
import { TABLES_TOPIC, useForm } from '../../components/answers/use-form';
import { ComparedArms } from './compared-arms';
import { listDifferences } from './difference-list';
import { Differences } from './differences';
import { FormRemark } from './form-remark';
import type { Reconciling } from './reconciling';
import {
  amend,
  choose,
  decidedKeys,
  finalAnswersWithCopies,
  openKeys,
  revert,
  type Resolution,
  type Row,
} from '../../rules/resolution';
import type { ResolutionDraft } from './resolution-draft';
import { suggestPairs } from './resolution-pairs';

type Opened = {
  isOwnImported: boolean;
  comparison: Schemas['ComparisonView'];
  questions: Question[];
  autosave: ResolutionDraft;
};

type Page = Pick<Reconciling, 'action' | 'realign'> & {
  /** The keys of the study's final answers, if it has any yet. */
  finalKeys: () => Promise<Set<string>>;
};

/** The keys of the rows that need a choice, and of those that have one. `implied` rows are settled by an open row's choice. */
function findOpen(differences: Differences, tree: FormTree, resolution: Resolution) {
  const { rows } = differences;
  const open = openKeys(rows, resolution);
  const decided = decidedKeys(resolution);
  // Copies that differ need a choice after all if their arm is left without an n.
  const awaitsSize = (row: Row) => open.has(keyOf(row)) && tree.questions.get(row.question)?.measures === 'armSize';
  if (!rows.some((row) => awaitsSize(row) && tree.asks(row)))
    for (const row of rows) if (row.followsArm && !decided.has(keyOf(row)) && !tree.answerAt(row)) open.add(keyOf(row));

  // Choosing between a number and "not reported" settles the row's list too. Typing a number leaves the list to decide.
  const implied = new Set(rows.flatMap((row) => (open.has(keyOf(row)) && differences.listSettledBy(row)) || []));
  return { open, decided, implied };
}

export function useComparison(opened: Opened, { action, realign, finalKeys }: Page) {
  const { autosave, questions, isOwnImported } = opened;
  const { rows, candidates, ownCandidate, stableOrder, names } = opened.comparison;
  const form = useForm(questions, {
    read: () => finalAnswersWithCopies(questions, rows, autosave.resolution),
    write: (...change) => autosave.set(amend(autosave.resolution, ...change)),
    writeAll(edits) {
      const { resolution } = autosave;
      autosave.set(
        edits.reduce((rest, edit) => choose(rest, edit, edit.value, edit.notes, edit.quotes, edit.marks), resolution),
      );
      return (places = edits) => autosave.set(revert(autosave.resolution, resolution, places));
    },
  });
  const differences = useMemo(
    () => new Differences(questions, rows, candidates, { own: ownCandidate, isOwnImported, names, order: stableOrder }),
    [rows],
  );
  const arms = useMemo(() => new ComparedArms(questions, rows), [rows]);
  const suggestions = useMemo(() => suggestPairs(rows, questions), [rows]);
  const [declined, setDeclined] = useState<string[]>([]);
  // A settled answer stays listed, or typing 100 over an agreed 10 would take its field away after two keys.
  const settled = useMemo(() => new Set<Row>(), [rows]);
  // A checker's confirmation changes the draft too, but none of these.
  const { answers, withdrawn, confirmed } = autosave.resolution;
  const choices = [rows, answers, withdrawn, confirmed, form.tree];
  const { open, decided, implied } = useMemo(() => findOpen(differences, form.tree, autosave.resolution), choices);
  useLayoutEffect(() => form.notify(TABLES_TOPIC), [implied.size]);

  /** A result of an arm that not all reviewers have is settled with that arm. */
  function followsArm(row: Row): boolean {
    const arm = differences.armOf(row);
    return (
      arm !== undefined &&
      arm.values.length < differences.asked(arm).length &&
      (open.has(keyOf(arm)) || !open.has(keyOf(row)))
    );
  }

  const isOpen = (row: Row) => open.has(keyOf(row)) && !implied.has(row) && !followsArm(row);

  /** The reviewers differ, or the reconciler has overruled them. */
  function isDisputed(row: Row): boolean {
    if (implied.has(row) || followsArm(row)) return false;
    if (open.has(keyOf(row)) || row.values.some(({ correctedTo }) => correctedTo !== undefined)) return true;
    if (settled.has(row)) return true;
    if (!decided.has(keyOf(row)) || differences.isSettledByNumbers(row, form.tree)) return false;
    // What was kept with one reviewer's instance has nothing to be compared with.
    const isUncontested = row.agreed || differences.parentOf(row)?.values.length === 1;
    return !(isUncontested && differences.agree(row, form.tree.answerAt(row)?.value, row.values[0]?.value));
  }

  const list = useMemo(() => {
    const suggested = suggestions.filter(([, named]) => !declined.includes(keyOf(named)));
    return listDifferences({ differences, tree: form.tree, suggested, isOpen, isDisputed });
  }, [...choices, declined]);
  for (const { kind, groups } of list)
    if (kind === 'answer' && !groups[0]!.some(isOpen)) groups[0]!.forEach((row) => settled.add(row));
  const view: Reconciling = {
    action,
    realign,
    form,
    differences,
    arms,
    list,
    pick(picked, candidate) {
      // Not `open`: a key's command may come from an earlier render.
      const stillOpen = openKeys(rows, autosave.resolution);
      form.apply(picked.flatMap((row) => differences.pick(row, candidate, stillOpen)));
      return form.prepareUndo([]);
    },
    checkpoint(marked) {
      const earlier = autosave.resolution;
      return () => {
        if (autosave.resolution === earlier) return;
        autosave.set(revert(autosave.resolution, earlier, marked));
        form.apply([]);
      };
    },
    async pair(...groups) {
      const undecided = list.flatMap((each) =>
        ['pairing', 'unmatched'].includes(each.kind) && each.isOpen ? each.groups : [],
      );
      const pairs = new Map(
        groups.flatMap(([group, named]) => [
          ...differences.pairsOf(group, named),
          ...differences.pairsAtOtherTimes(group[0]!, named[0]!, undecided),
        ]),
      );
      const final = await finalKeys();
      return realign((resolution) => differences.pairAll(resolution, [...pairs], final));
    },
    declinePairing: ({ groups }) => setDeclined([...declined, ...groups.flat().map(keyOf)]),
  };
  const isLeft = (row: Row) => isOpen(row) && form.tree.asks(row);
  const comparison: Comparison = {
    show(nodes, compact) {
      const shown = nodes.flatMap((node) => differences.at(node));
      return shown.length > 0 && <FormRemark rows={shown} view={view} isOpen={isOpen} compact={compact} />;
    },
    isOpen: (node) => differences.at(node).some(isOpen),
    countOpen: (nodes) => new Set(nodes.flatMap((node) => differences.at(node)).filter(isLeft)).size,
  };
  const left = useMemo(() => rows.filter(isLeft), choices);
  return { view, comparison, left };
}
