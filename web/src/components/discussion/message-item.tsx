import type { Schemas } from '@evidenced/client';
import { useProject } from '../../api/context';
import { waitText } from '../../rules/discussion';
import { Button } from '../../ui/controls';
import { Icon } from '../../ui/icon';
import { Badge } from '../../ui/layout';
import { MoreMenu } from '../../ui/more-menu';
import { EntryFrame } from './entry-frame';
import { useCanWrite } from './use-discussion';

const ACTIONS = { message: undefined, contact: 'wrote to the authors', reply: 'logged the authors’ reply' };

type Props = {
  study: string;
  message: Schemas['MessageView'];
  all: Schemas['MessageView'][];
  onReply: () => void;
};

export function MessageItem({ study, message, all, onReply }: Props) {
  const { api, hasRole } = useProject();
  const canWrite = useCanWrite();
  const wait = message.kind === 'contact' && !message.removed && waitText(message, all, Date.now());
  const menu = canWrite && !message.removed && (message.own || hasRole('admin')) && (
    <MoreMenu of="this message">
      <Button
        confirm="Remove this message for everybody?"
        onClick={() => api.post('/studies/{study}/discussion/remove', { study }, { messageId: message.id })}
      >
        Remove the message
      </Button>
    </MoreMenu>
  );
  return (
    <EntryFrame
      name={message.authorName ?? 'A member'}
      isOwn={message.own}
      at={message.writtenAt}
      action={ACTIONS[message.kind]}
      menu={menu}
    >
      <p class={message.removed ? 'muted' : 'lines'} dir="auto">
        {message.removed ? 'This message was removed.' : message.text}
      </p>
      {wait && (
        <div class="row tight">
          <Badge tone="warn">
            <Icon name="clock" /> {wait}
          </Badge>
          {canWrite && (
            <button type="button" class="quiet entry-link" onClick={onReply}>
              Log a reply
            </button>
          )}
        </div>
      )}
    </EntryFrame>
  );
}
