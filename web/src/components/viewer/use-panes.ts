// What a workspace shows: the paper or the record, and on a narrow screen which of its two halves.
import { useLayoutEffect, useState } from 'preact/hooks';
import { onShowPassage } from './passage';
import { useReadableFiles } from './use-readable-files';

type Half = 'source' | 'side';
type Chosen = { study?: string; front?: Half; isRecordOpen?: boolean };

export type Panes = {
  /** Undefined while the files load. A study without a file shows its record instead. */
  hasFile?: boolean;
  front: Half;
  isRecordOpen: boolean;
  bringToFront: (half: Half) => void;
  toggleRecord: () => void;
};

/** `isVote`: the study is one report, and its record is worth reading first even without a file. */
export function usePanes(study: string | undefined, isVote: boolean): Panes {
  const files = useReadableFiles(study, !isVote);
  const [last, choose] = useState<Chosen>({});
  const hasFile = files.value ? files.value.length > 0 : files.error ? false : undefined;
  const { front = hasFile === false && !isVote ? 'side' : 'source', isRecordOpen = false } =
    last.study === study ? last : {};
  useLayoutEffect(() => onShowPassage(() => choose({ study, front: 'source' })), [study]);
  return {
    hasFile,
    front,
    isRecordOpen,
    bringToFront: (half) => choose({ study, front: half, isRecordOpen: isRecordOpen && half === 'side' }),
    toggleRecord: () => choose({ study, front: 'source', isRecordOpen: !isRecordOpen }),
  };
}
