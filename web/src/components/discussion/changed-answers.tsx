// The answers that a change request would set or remove, beside the saved ones.
import type { Schemas } from '@evidenced/client';
import { nullIfMissing } from '../../api/project-api';
import { useProject } from '../../api/context';
import { AnswerText } from '../answers/answer-text';
import { RemovalText } from '../answers/removal-text';
import { FormTree, type Answer } from '../../rules/tree';
import { Loaded } from '../../ui/layout';
import { useRead } from '../../api/query';

type Props = { form: string; session?: string; change: NonNullable<Schemas['RequestedChange']['save']> };

function previously(answer: Answer, before: FormTree): string {
  const saved = before.answerAt(answer);
  return saved && before.describe(saved) !== before.describe(answer) ? ` (was ${before.describe(saved)})` : '';
}

export function ChangedAnswers({ form, session, change }: Props) {
  const { api } = useProject();
  const { formVersion, baseVersion: version, answers, withdrawn } = change;
  const base = useRead(['base of change', form, formVersion, session, version], async () => {
    const [questions, saved] = await Promise.all([
      api.questions(form, formVersion),
      session && version
        ? api.get('/sessions/{session}/versions/{version}', { session, version }).catch(nullIfMissing)
        : null,
    ]);
    return { before: new FormTree(questions, saved?.answers ?? []), isHidden: Boolean(version) && !saved };
  });
  return (
    <Loaded from={base}>
      {({ before, isHidden }) => {
        const after = before.withAnswers(answers);
        return (
          <>
            {answers.map((answer) => (
              <AnswerText answer={answer} tree={after}>
                {previously(answer, before)}
              </AnswerText>
            ))}
            {withdrawn?.map((place) => (
              <RemovalText place={place} tree={before} />
            ))}
            {isHidden && (
              <p class="muted">You cannot see the rest of this form, so its arms and outcomes are not named.</p>
            )}
          </>
        );
      }}
    </Loaded>
  );
}
