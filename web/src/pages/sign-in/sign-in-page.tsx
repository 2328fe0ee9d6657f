import { useLocation } from 'wouter-preact';
import { hasLinks } from '../../api/auth';
import { ErrorNote } from '../../ui/layout';
import { Invitation } from './invitation';
import { SignInCard } from './sign-in-card';
import { Welcome } from './welcome';

const LEADS: Record<string, string> = {
  join: 'Sign in to accept your invitation.',
  'confirm-address': 'To confirm your address, open this link in a browser where you are signed in.',
};

export function SignInPage({ error }: { error: unknown }) {
  const [, section = '', project = '', secret = ''] = useLocation()[0].split('/');
  const signsUp = section === 'join' && hasLinks();
  const lead = signsUp ? undefined : LEADS[section];
  return (
    <Welcome title="Welcome to evidenced" lead={lead ?? 'Screen, extract and write up a systematic review together.'}>
      <ErrorNote error={error} />
      {signsUp ? <Invitation key={secret} project={project} secret={secret} /> : <SignInCard />}
    </Welcome>
  );
}
