import type { Schemas } from '@evidenced/client';
import { useProject } from '../../api/context';
import { questionFields, scopePrompt } from '../../rules/protocol';
import { Note } from '../../ui/layout';
import { StatementsSection } from './statements-section';

export function QuestionSection({ protocol }: { protocol: Schemas['Protocol'] }) {
  const { archived, hasRole } = useProject();
  const prompt = scopePrompt(protocol.statements);
  return (
    <StatementsSection id="question" title="Question" fields={questionFields(protocol.statements)} protocol={protocol}>
      {prompt && hasRole('admin') && !archived && <Note>{prompt}</Note>}
    </StatementsSection>
  );
}
