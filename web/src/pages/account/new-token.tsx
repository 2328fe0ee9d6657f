import { baseUrl } from '../../api/auth';
import { CopyField } from '../../components/account/copy-field';
import { SecretNote } from '../../components/account/secret-note';
import { tokenLines } from '../../rules/token-lines';

export function NewToken({ token, project }: { token: string; project: string }) {
  return (
    <>
      <SecretNote
        label="Your new token"
        hint="Copy it now, and keep it secret. It is not shown again."
        secret={token}
      />
      <p>Paste a line to list five studies. Each contains the token, so leave it out of scripts that you share.</p>
      {Object.entries(tokenLines(baseUrl, project, token)).map(([language, line]) => (
        <div key={language}>
          <CopyField label={`Line for ${language}`} text={line} />
        </div>
      ))}
    </>
  );
}
