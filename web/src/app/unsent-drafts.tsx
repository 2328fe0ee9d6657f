// On every page of a project: the input that stays in this browser until its form or comparison is opened again.
import { useLocation } from 'wouter-preact';
import { useProject } from '../api/context';
import { isWorkAtRisk, KEEP_TAB_OPEN } from '../api/storage';
import { useAction } from '../ui/hooks';
import { ErrorNote, Note } from '../ui/layout';
import { StudyTitle } from '../components/study/study-link';
import { DiscardButton } from '../components/answers/discard-button';
import { useUnsentDrafts } from './use-unsent-drafts';

const NOUNS = { extract: 'form', reconcile: 'comparison' };

export function UnsentDrafts() {
  const { api, stages, link } = useProject();
  const [path] = useLocation();
  const { unsent, discard } = useUnsentDrafts(api);
  const action = useAction();
  const notes = unsent.flatMap((input) => {
    const ofForm = stages.filter(({ formId }) => formId === input.form);
    const stage = ofForm.find(({ status }) => status !== 'Completed') ?? ofForm[0];
    const isOpenHere = ofForm.some(({ id }) => link(input.page, id, input.study) === `#${path}`);
    if (!stage || (isOpenHere && !input.isInOtherTab)) return [];
    return { input, stage, noun: NOUNS[input.page], href: link(input.page, stage.id, input.study) };
  });
  return (
    <>
      <ErrorNote error={action.error} />
      {notes.map(({ input, stage, noun, href }) => (
        <Note key={href} tone="warn">
          <div class="grow">
            <p>
              <b>Your changes to a {noun} are only in this browser.</b>{' '}
              {input.isInOtherTab
                ? 'Send them from the tab where you typed them, or close that tab and reload this one.'
                : 'Open it while you are online to send them. If they were set aside, restore them there.'}{' '}
              {isWorkAtRisk() && KEEP_TAB_OPEN}
            </p>
            <p>
              <StudyTitle study={input.study} /> ({stage.name})
            </p>
          </div>
          {!input.isInOtherTab && (
            <>
              <a class="button" href={href}>
                Open the {noun}
              </a>
              <DiscardButton
                action={action}
                confirm="Discard the changes that were not sent?"
                onClick={() => discard(input)}
              >
                Discard them
              </DiscardButton>
            </>
          )}
        </Note>
      ))}
    </>
  );
}
