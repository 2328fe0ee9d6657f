// One domain of an appraisal: its judgement, and the questions that follow it.
import { useMemo, useRef, useState } from 'preact/hooks';
import type { Node } from '../../../rules/tree';
import { useWindowEvent } from '../../../ui/hooks';
import type { Editor } from '../editor';
import { QuestionBlock, SectionHeading } from '../question-block';
import { DomainContext, ItemGuide, type DomainState } from './item-guide';

/** The domain above closes as this one opens. */
function keepInPlace(domain: Element): void {
  const { top } = domain.getBoundingClientRect();
  requestAnimationFrame(() => {
    const moved = domain.getBoundingClientRect().top - top;
    let pane = domain.parentElement;
    while (pane && getComputedStyle(pane).overflowY !== 'auto') pane = pane.parentElement;
    if (moved < 0) (pane ?? window).scrollBy(0, moved);
  });
}

/** Enter on a judgement goes to the next domain's judgement. */
function moveOn(event: KeyboardEvent): void {
  if (event.key !== 'Enter' || event.ctrlKey || event.metaKey || !(event.target as Element).matches('[type=radio]'))
    return;
  const domains = [...document.querySelectorAll('.domain')];
  const next = domains[domains.indexOf(event.currentTarget as Element) + 1];
  const judgement =
    next?.querySelector<HTMLElement>('input:checked') ?? next?.querySelector<HTMLElement>('input, select');
  if (!judgement) return;
  event.preventDefault();
  judgement.focus();
}

type Props = {
  nodes: Node[];
  editor: Editor;
  /** It is current until another one is, so that a reviewer sees its tips before she judges. */
  startsOpen: boolean;
};

/** Only the current domain shows its guide and an empty reason. It stays current while the paper is read. */
export function Domain({ nodes, editor, startsOpen }: Props) {
  const root = useRef<HTMLDivElement>(null);
  const showsAll = Boolean(editor.readOnly || editor.comparison);
  const [state, setState] = useState<DomainState>(startsOpen && !showsAll ? 'offered' : 'closed');
  const isCurrent = state !== 'closed';
  function follow({ target, type }: Event) {
    const domain = target instanceof Element && target.closest('.domain');
    if (domain) setState(domain === root.current ? 'visited' : 'closed');
    if (type === 'click' && domain && domain === root.current && !isCurrent) keepInPlace(domain);
  }
  useWindowEvent('click', follow);
  // A press waits for its click, or the rows would move from under the pointer.
  useWindowEvent('focusin', (event) => document.querySelector('.domain:active') ?? follow(event));
  const [judgement] = nodes as [Node];
  const isOverall = judgement.question.measures === 'biasOverall';
  // Rendering a radio button between its click and its change event would take the choice back.
  const blocks = useMemo(
    () =>
      nodes.map((node) => (
        <QuestionBlock
          key={node.question.id}
          node={node}
          hidesHeading={node === judgement}
          editor={editor}
          isReason={node.question.kind === 'text' && !node.question.help}
        >
          {node === judgement && !showsAll && <ItemGuide node={node} editor={editor} />}
        </QuestionBlock>
      )),
    [nodes, editor],
  );
  return (
    <>
      {judgement.heading && judgement.path.length === 0 && <SectionHeading node={judgement} editor={editor} />}
      <div
        ref={root}
        onKeyDown={moveOn}
        class={`domain ${isOverall ? 'overall' : ''} ${isCurrent ? 'current' : ''} ${showsAll ? 'unfolded' : ''}`}
      >
        <DomainContext.Provider value={state}>{blocks}</DomainContext.Provider>
      </div>
    </>
  );
}
