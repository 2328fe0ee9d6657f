// Asks why, before Finalise changes a final answer or overrules the reviewers.
import { useMemo, useRef, useState } from 'preact/hooks';
import { useProject } from '../../api/context';
import { readFinalAnswers } from '../../components/answers/final-answer-tree';
import { correctionsOf, withoutStaleQuotes, type Correction } from '../../rules/corrections';
import { finalAnswersWithCopies, openKeys, type Resolution, type Row } from '../../rules/resolution';
import { copiesOf, withCopiesCorrected, type ResultCopy } from '../../rules/result-copies';
import { FormTree, keyOf, type Question } from '../../rules/tree';
import type { Action } from '../../ui/hooks';
import { readAcceptedQueries } from './accepted-queries';
import { CorrectionDialog } from './correction-dialog';

type Opened = {
  ids: { study: string; form: string };
  questions: Question[];
  comparison: { rows: Row[]; task: { goldId: string | null }; itemsToCheck?: unknown };
};
export type Explained = { resolution: Resolution; reason?: string };
type Send = (explained: Explained) => Promise<void>;
type Asking = { corrections: Correction[]; copies: ResultCopy[]; resolution: Resolution; send: Send };

export function useReason({ ids, questions, comparison: { rows, task, itemsToCheck } }: Opened, action: Action) {
  const { api } = useProject();
  const [asking, setAsking] = useState<Asking>();
  // A refused Finalise must not cost the reason.
  const last = useRef('');

  async function readPublished() {
    const final = await readFinalAnswers(api, ids.study, ids.form);
    return final && { ...final, queries: await readAcceptedQueries(api, ids.form, final.answers) };
  }
  // Read ahead, so that Finalise also works while the connection is lost.
  const early = useMemo(() => (task.goldId ? readPublished().catch(() => null) : null), [task.goldId]);
  const getPublished = async () => (task.goldId ? ((await early) ?? (await readPublished())) : null);
  const finalKeys = async () => new Set((await getPublished())?.answers.map(keyOf));

  /** Sends at once if nothing is corrected, and otherwise opens the dialog. */
  async function explain(resolution: Resolution, send: Send): Promise<void> {
    // The server refuses this one, and names the open differences.
    if (openKeys(rows, resolution).size > 0) return send({ resolution });
    const published = await getPublished();
    const tree = new FormTree(questions, finalAnswersWithCopies(questions, rows, resolution));
    const corrections = correctionsOf(tree, rows, published);
    if (corrections.length === 0) return send({ resolution });
    last.current ||= published?.queries[0]?.message ?? (itemsToCheck ? 'Checked against the paper' : '');
    setAsking({
      corrections,
      // A checker has confirmed the other results as they are.
      copies: itemsToCheck ? [] : copiesOf(tree, corrections),
      resolution: withoutStaleQuotes(resolution, corrections),
      send,
    });
  }

  function close({ resolution, send }: Asking, reason?: string, copies: ResultCopy[] = []) {
    setAsking(undefined);
    if (reason === undefined) return;
    last.current = reason;
    void action.run(() => send({ resolution: withCopiesCorrected(resolution, copies), reason }));
  }

  const dialog = asking && (
    <CorrectionDialog
      corrections={asking.corrections}
      copies={asking.copies}
      suggested={last.current}
      onClose={(reason, copies) => close(asking, reason, copies)}
    />
  );
  return { explain, dialog, finalKeys };
}
