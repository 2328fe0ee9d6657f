// The state of a grid while the reviewer corrects it.
import { useMemo, useState } from 'preact/hooks';
import { propose, type Axis, type Facet, type Mapping } from '../../../rules/grid/mapping';
import type { Entry } from '../../../rules/grid/results';
import { excerptsOf, type GridSource } from '../../../rules/grid/source';
import type { Passage } from '../../../rules/passage';
import type { Doubt } from '../../../rules/printed/doubt';
import type { FormTree } from '../../../rules/tree';
import { formatsOf, knownIn } from './destinations';
import { GridReplies } from './grid-replies';
import { planOf } from './plan';

export function useGrid(tree: FormTree, source: GridSource) {
  const { paper } = source;
  const known = useMemo(() => knownIn(tree), [tree]);
  const [mapping, setMapping] = useState<Mapping>(() => propose(source.grid, known));
  const [proposed] = useState(mapping);
  const [replaces, setReplaces] = useState(false);
  const [replies] = useState(() => new GridReplies(paper?.sha256));
  const [replyCount, setReplyCount] = useState(0);
  const excerptAt = useMemo(() => excerptsOf(source), [source]);
  const plan = useMemo(
    () => planOf({ source, excerptAt, replyTo: replies.get }, tree, mapping, replaces),
    [tree, mapping, replaces, replyCount],
  );
  return {
    grid: source.grid,
    known,
    formats: formatsOf(tree),
    mapping,
    setMapping,
    plan,
    replaces,
    setReplaces,
    isCorrected: mapping !== proposed || replyCount > 0,
    hasReplies: replies.hasAny,
    /** The proposal starts again, since the headings then mean something else. */
    setAxis(facet: Facet, axis: Axis) {
      const next = propose(source.grid, known, { ...mapping.axes, [facet]: axis });
      setMapping({ ...next, table: mapping.table });
    },
    passageOf: ({ cell, row, column }: Entry): Passage | undefined =>
      paper && {
        ...paper.passageOf(cell),
        source: { stored: cell.text, read: async () => excerptAt(row, column), picture: () => paper.pictureOf(cell) },
      },
    reply(entry: Entry, doubt: Doubt, choice: string) {
      replies.set(entry, doubt, choice);
      setReplyCount(replyCount + 1);
    },
    forgetReplies() {
      replies.forget();
      setReplyCount(replyCount + 1);
    },
  };
}

export type GridState = ReturnType<typeof useGrid>;
