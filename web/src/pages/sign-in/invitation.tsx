import type { Schemas } from '@evidenced/client';
import { useState } from 'preact/hooks';
import { links } from '../../api/auth';
import { invitationText } from '../../rules/roles';
import { Button } from '../../ui/controls';
import { useLoad } from '../../ui/hooks';
import { Card, ErrorNote, Loaded, Note } from '../../ui/layout';
import { isUnanswered } from './retry';
import { SignInCard } from './sign-in-card';
import { SignUpForm } from './sign-up-form';

const UNUSABLE: Partial<Record<Schemas['InvitationState'], string>> = {
  accepted: 'This invitation has already been used. If that was you, sign in to continue your work.',
  expired: 'This invitation has expired. If you have joined before, sign in. Otherwise ask for a new one.',
  revoked: 'This invitation has been revoked. If you have joined before, sign in. Otherwise ask for a new one.',
};

/** For a browser that is not signed in. One form at a time, so that a password manager fills the right one. */
export function Invitation({ project, secret }: { project: string; secret: string }) {
  const preview = useLoad(() => links.previewInvitation(project, secret), [project, secret]),
    [hasAccount, setHasAccount] = useState(false);
  const unusable = preview.value && !isUnanswered(secret) && UNUSABLE[preview.value.state];
  if (preview.error || unusable)
    return (
      <>
        {unusable ? <Note>{unusable}</Note> : <ErrorNote error={preview.error} />}
        <SignInCard next="#/" />
      </>
    );
  return (
    <Loaded from={preview}>
      {(invitation) => (
        <>
          {invitation.projectName && <Note>{invitationText(invitation)}</Note>}
          <div class="row">
            <p class="grow">{hasAccount ? 'New here?' : 'Already have an account?'}</p>
            <Button onClick={() => setHasAccount(!hasAccount)}>
              {hasAccount ? 'Create an account' : 'Sign in instead'}
            </Button>
          </div>
          {hasAccount ? (
            <SignInCard />
          ) : (
            <Card>
              <SignUpForm name={invitation.memberName} project={project} secret={secret} />
            </Card>
          )}
        </>
      )}
    </Loaded>
  );
}
