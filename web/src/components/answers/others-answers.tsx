import type { ComponentChildren } from 'preact';
import { useState } from 'preact/hooks';
import { useProject } from '../../api/context';
import { Button } from '../../ui/controls';
import { useLoad } from '../../ui/hooks';
import { Loaded, Note } from '../../ui/layout';
import { isStillToExtract, seesOthersAndExtracts } from './still-to-extract';

type Props = { study: string; form: string; children: ComponentChildren };

function AskFirst({ study, form, children }: Props) {
  const project = useProject();
  const [isWanted, setWanted] = useState(false);
  const toExtract = useLoad(() => isStillToExtract(project, study, form));
  return (
    <Loaded from={toExtract}>
      {(isHidden) =>
        isHidden && !isWanted ? (
          <Note tone="warn">
            <span class="grow">
              You have yet to extract this study. If you read others’ answers first, yours will not be independent.
            </span>
            <Button onClick={() => setWanted(true)}>Show them anyway</Button>
          </Note>
        ) : (
          children
        )
      }
    </Loaded>
  );
}

/** Wraps whatever shows colleagues' or final answers on one study. */
export function OthersAnswers(props: Props) {
  return seesOthersAndExtracts(useProject()) ? (
    <AskFirst key={props.study + props.form} {...props} />
  ) : (
    <>{props.children}</>
  );
}
