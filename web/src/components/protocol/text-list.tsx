import { dayText, type TextField, type Values } from '../../rules/protocol';

/** The values that were given, under their labels. */
export function TextList({ fields, values }: { fields: TextField[]; values: Values }) {
  const given = fields.filter(({ name }) => values[name]);
  const texts = given.filter(({ kind }) => kind !== 'flag');
  return (
    <>
      {texts.length > 0 && (
        <dl class="protocol-texts">
          {texts.map(({ name, label, kind, options }) => (
            <div key={name}>
              <dt>{label}</dt>
              <dd class={kind === 'strategy' ? 'lines strategy' : 'lines'}>
                {kind === 'date' ? dayText(String(values[name])) : (options?.[String(values[name])] ?? values[name])}
              </dd>
            </div>
          ))}
        </dl>
      )}
      {given.map(({ name, label, kind }) => kind === 'flag' && <p key={name}>{label}.</p>)}
    </>
  );
}
