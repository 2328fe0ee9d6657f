import type { Schemas } from '@evidenced/client';
import type { ComponentChildren } from 'preact';
import { useProject } from '../../api/context';
import { openAround, stepTitle, waitingText } from '../../rules/overview';
import { Loaded, Note } from '../../ui/layout';
import { useOverview } from './use-overview';

type Props = { stage: Schemas['StageView']; children: ComponentChildren };

/** What is open in a stage or before it, below the sentence in `children`. Nothing if all is done. */
export function OpenWork({ stage, children }: Props) {
  const { stages } = useProject();
  const overview = useOverview(({ steps }) => openAround(stage, stages, steps).some(({ partial }) => partial));
  return (
    <Loaded from={overview}>
      {({ steps }) => {
        const open = openAround(stage, stages, steps);
        return (
          open.length > 0 && (
            <Note tone="warn">
              <div class="grow">
                {children}
                <ul>
                  {open.map((step) => (
                    <li>
                      {stepTitle(step, steps)}: {waitingText(step, 'all') || 'not checked yet'}
                    </li>
                  ))}
                </ul>
              </div>
            </Note>
          )
        );
      }}
    </Loaded>
  );
}
