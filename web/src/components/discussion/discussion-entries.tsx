// A study's messages, contact with its authors, queries and change requests, by stage.
import type { Schemas } from '@evidenced/client';
import { useLayoutEffect, useRef } from 'preact/hooks';
import { useProject } from '../../api/context';
import { sectionsOf, type Entry } from '../../rules/discussion';
import { Loaded } from '../../ui/layout';
import { ChangeRequestItem } from './change-request-item';
import { MessageItem } from './message-item';
import { QueryItem } from './query-item';
import { useDiscussion, type EntriesProps } from './use-discussion';

export function DiscussionEntries({ study, onReply }: EntriesProps) {
  const { stages } = useProject();
  const discussion = useDiscussion(study);
  const list = useRef<HTMLDivElement>(null);
  const messages = discussion.value?.messages ?? [];
  useLayoutEffect(() => list.current?.scrollTo(0, list.current.scrollHeight), [discussion.value && messages.length]);

  function itemOf(entry: Entry, entryStage?: Schemas['StageView']) {
    if ('query' in entry) return <QueryItem key={entry.id} stage={entryStage} entry={entry.query} />;
    if ('request' in entry)
      return entryStage && <ChangeRequestItem key={entry.id} stage={entryStage} request={entry.request} />;
    const reply = () => onReply({ contactId: entry.id, stageId: entry.stageId });
    return <MessageItem key={entry.id} study={study} message={entry.message} all={messages} onReply={reply} />;
  }

  return (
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
  );
}
