import type { Schemas } from '@evidenced/client';
import type { ComponentChildren } from 'preact';
import { Note, Table } from '../../ui/layout';
import { whyNotFinal } from './not-final';

/** The diagram's two columns use the same labels. */
const stepOf = (key: string, label: string) => (key.startsWith('other_') ? `${label} (other methods)` : label);

/** `children` go between the warnings and the picture. */
type Props = { flow: Schemas['Flow']; svg: string; isOfEarlierRelease?: boolean; children?: ComponentChildren };

export function FlowDiagram({ flow, svg, isOfEarlierRelease, children }: Props) {
  return (
    <>
      {!flow.complete && <Note tone="warn">These numbers are not final: {whyNotFinal(flow)}.</Note>}
      {flow.warnings?.map((warning) => (
        <Note tone="warn">{warning}</Note>
      ))}
      {children}
      <img
        class="diagram"
        alt="PRISMA flow diagram. Its numbers are in the table below."
        src={`data:image/svg+xml,${encodeURIComponent(svg)}`}
      />
      <details>
        <summary>The numbers as a table</summary>
        <Table
          columns={['Step', 'Number', 'Of which']}
          rows={flow.counts.map(({ key, label, n, parts, unknown }) => [
            stepOf(key, label),
            // Earlier releases stored an unknown number of pooled studies as a plain 0.
            unknown || (isOfEarlierRelease && n === 0 && key.endsWith('_ma')) ? 'Not known' : n,
            parts?.map((part) => `${part.label}: ${part.n}`).join('; '),
          ])}
        />
      </details>
    </>
  );
}
