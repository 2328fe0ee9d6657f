import { useProject } from '../../api/context';
import { Switch } from '../../ui/switch';
import { SetupRow } from './setup-row';
import type { Editing } from './use-setup';

const TITLE = 'Likely inclusions first';

export function OrderRow({ editing: { stored, setup, edit } }: { editing: Editing }) {
  const { link } = useProject();
  const { id, order, screeningClosed, status } = stored.stage;
  return (
    <SetupRow
      icon="order"
      title={TITLE}
      action={
        <Switch
          label={TITLE}
          isOn={setup.isRanked}
          disabled={screeningClosed || status === 'Completed'}
          onChange={(isRanked) => edit({ isRanked })}
        />
      }
      about={
        <>
          {screeningClosed
            ? 'Screening is closed, and the studies without a vote are set aside.'
            : 'The order learns from your votes, and a test shows when you can stop. It excludes nothing, but can hint at a colleague’s vote.'}{' '}
          {order === 'priority' && <a href={link('stopping', id)}>When to stop</a>}
        </>
      }
    />
  );
}
