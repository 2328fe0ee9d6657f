// A study's messages, contact with its authors, queries and change requests, by stage.
import type { Schemas } from '@evidenced/client';
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import { useProject } from '../../api/context';
import { sectionsOf, type Entry } from '../../rules/discussion';
import { Loaded } from '../../ui/layout';
import { ChangeRequestItem } from './change-request-item';
import { Composer, type Purpose } from './composer';
import { MessageItem } from './message-item';
import { QueryItem } from './query-item';
import { useCanWrite, useDiscussion, type DiscussionProps } from './use-discussion';

/** Without `stage`, it can only be read. */
export function Discussion({ study, stage }: DiscussionProps) {
  const { stages } = useProject();
  const discussion = useDiscussion(study);
  const canWrite = useCanWrite();
  const [purpose, setPurpose] = useState<Purpose>({ kind: 'message' });
  const list = useRef<HTMLDivElement>(null);
  const messages = discussion.value?.messages ?? [];
  useLayoutEffect(() => list.current?.scrollTo(0, list.current.scrollHeight), [discussion.value && messages.length]);

  function itemOf(entry: Entry, entryStage?: Schemas['StageView']) {
    if ('query' in entry) return <QueryItem key={entry.id} stage={entryStage} entry={entry.query} />;
    if ('request' in entry)
      return entryStage && <ChangeRequestItem key={entry.id} stage={entryStage} request={entry.request} />;
    const reply = () => setPurpose({ kind: 'reply', contactId: entry.id, stageId: entry.stageId });
    return <MessageItem key={entry.id} study={study} message={entry.message} all={messages} onReply={reply} />;
  }

  return (
    <div class="discussion">
      <small>Colleagues see a message once they have handed in their own work at its stage.</small>
      <div ref={list} class="discussion-entries" role="log" aria-label="Messages" tabIndex={0}>
        <Loaded from={discussion}>
          {(value) => {
            const sections = sectionsOf(value, stages);
            if (sections.length === 0) return <p class="muted">There is nothing for you to read yet.</p>;
            return sections.map((section) => (
              <div key={section.stage?.id}>
                <h3>{section.stage?.name ?? 'A deleted stage'}</h3>
                <ul>{section.entries.map((entry) => itemOf(entry, section.stage))}</ul>
              </div>
            ));
          }}
        </Loaded>
      </div>
      {canWrite && stage && <Composer study={study} stage={stage} purpose={purpose} onPurpose={setPurpose} />}
    </div>
  );
}
