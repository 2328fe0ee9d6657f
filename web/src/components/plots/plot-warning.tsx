import type { ComponentChildren } from 'preact';
import { useProject } from '../../api/context';
import { useRead } from '../../api/query';
import { Note } from '../../ui/layout';
import { describePlots, plotsOf, type Subject } from './plots';

/** `children` say what the step does to the plots. */
type Props = { of: Subject; children: ComponentChildren };

/** Names the plots that a step would move. It shows nothing if there are none, or the viewer cannot see plots. */
export function PlotWarning({ of, children }: Props) {
  const { api, hasRole } = useProject();
  const enabled = hasRole('admin', 'reconciler');
  const { value, error } = useRead(['plots', of], () => plotsOf(api, of), { enabled });
  if (!error && !value?.length) return null;
  return (
    <Note tone="warn">
      <span>
        {value ? describePlots(value, of) : 'This may change plots, which could not be read.'} {children}
      </span>
    </Note>
  );
}
