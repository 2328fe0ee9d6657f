import type { Schemas } from '@evidenced/client';
import { useProject } from '../../api/context';
import { Button, type ButtonProps } from '../../ui/controls';
import { releaseUntouched } from './release-untouched';

type Props = Pick<ButtonProps, 'kind'> & {
  form: string;
  /** The form needs one reviewer. */
  isSolo: boolean;
  onApproved: (counts?: Schemas['ApprovalCounts']) => void;
};

/** Finalises all studies of a form that have nothing to settle. A reconciler may do that only if the form allows consensus. */
export function ApproveButton({ form, isSolo, kind, onApproved }: Props) {
  const { api } = useProject();
  async function approve() {
    await releaseUntouched(api, form);
    const { id } = await api.post('/forms/{form}/tasks/approve', { form }, {});
    onApproved((await api.succeeded(id)).result?.approval);
  }
  return (
    <Button
      kind={kind}
      confirm={
        isSolo
          ? 'Make every completed form its study’s final answers? A final answer that you edited in a comparison stays. If the form has since changed that answer, choose Compare for the study.'
          : 'Finalise the answers of every study whose reviewers agree completely? The choices of an earlier comparison stay. A study is left to compare if a later answer disputes one of them.'
      }
      onClick={approve}
    >
      {isSolo ? 'Finalise all' : 'Finalise all that agree'}
    </Button>
  );
}
