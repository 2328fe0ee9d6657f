// Asks why, before Finalise changes a final answer or overrules the reviewers.
import { useMemo, useRef, useState } from 'preact/hooks';
import { useProject } from '../../api/context';
import { correctionsOf, withoutStaleQuotes, type Correction } from '../../rules/corrections';
import { finalAnswersWithCopies, openKeys, type Resolution, type Row } from '../../rules/resolution';
import { copiesOf, withCopiesCorrected, type ResultCopy } from '../../rules/result-copies';
import { FormTree, keyOf, type Question } from '../../rules/tree';
import type { Action } from '../../ui/hooks';
import { readQueriedAnswers } from './accepted-queries';
import { CorrectionDialog } from './correction-dialog';

type Opened = {
  ids: { study: string; form: string };
  questions: Question[];
  comparison: { rows: Row[]; task: { goldId: string | null } };
};
export type Explained = { resolution: Resolution; reason?: string };
type Send = (explained: Explained) => Promise<void>;
/** Corrects these results in the draft, for the checker to confirm. */
type Recheck = (copies: ResultCopy[]) => void;
type Asking = {
  corrections: Correction[];
  copies: ResultCopy[];
  resolution: Resolution;
  suggested: string;
  send: Send;
  recheck?: Recheck;
};

export function useReason({ ids, questions, comparison: { rows, task } }: Opened, action: Action) {
  const { api } = useProject();
  const [asking, setAsking] = useState<Asking>();
  // A refused Finalise must not cost the reason.
  const last = useRef('');

  const readPublished = () => readQueriedAnswers(api, ids.study, ids.form);
  // Read ahead, so that Finalise also works while the connection is lost.
  const early = useMemo(() => (task.goldId ? readPublished().catch(() => null) : null), [task.goldId]);
  const getPublished = async () => (task.goldId ? ((await early) ?? (await readPublished())) : null);
  const finalKeys = async () => new Set((await getPublished())?.answers.map(keyOf));

  /** Sends at once if nothing is corrected, and otherwise opens the dialog. `recheck` is given if she has checked every answer. */
  async function explain(resolution: Resolution, send: Send, recheck?: Recheck): Promise<void> {
    // The server refuses this one, and names the open differences.
    if (openKeys(rows, resolution).size > 0) return send({ resolution });
    const published = await getPublished();
    const tree = new FormTree(questions, finalAnswersWithCopies(questions, rows, resolution));
    const corrections = correctionsOf(tree, rows, published);
    if (corrections.length === 0) return send({ resolution });
    setAsking({
      corrections,
      copies: copiesOf(tree, corrections),
      suggested: last.current || (published?.queries[0]?.message ?? (recheck ? 'Checked against the paper' : '')),
      recheck,
      resolution: withoutStaleQuotes(resolution, corrections),
      send,
    });
  }

  function close({ resolution, send, recheck }: Asking, reason?: string, copies: ResultCopy[] = []) {
    setAsking(undefined);
    if (reason === undefined) return;
    last.current = reason;
    if (recheck && copies.length > 0) return recheck(copies);
    void action.run(() => send({ resolution: withCopiesCorrected(resolution, copies), reason }));
  }

  const dialog = asking && (
    <CorrectionDialog
      corrections={asking.corrections}
      copies={asking.copies}
      suggested={asking.suggested}
      checksCopies={Boolean(asking.recheck)}
      onClose={(reason, copies) => close(asking, reason, copies)}
    />
  );
  return { explain, dialog, finalKeys };
}
