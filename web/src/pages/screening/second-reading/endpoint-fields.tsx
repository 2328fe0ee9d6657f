import { Field, textOf } from '../../../ui/controls';
import type { Endpoint } from './ask-model';

export const hostOf = (origin: string): string => origin.replace(/^https?:\/\//, '');

export const endpointOf = (origin: string, data: FormData): Endpoint => ({
  origin,
  path: textOf(data, 'path'),
  key: textOf(data, 'key'),
});

/** What a run does not store. */
export const EndpointFields = () => (
  <div class="endpoint-fields">
    <Field label="Key" hint="It stays in this tab. A model on your computer may need none.">
      <input name="key" type="password" autocomplete="off" />
    </Field>
    <Field label="Path" hint="Before /chat/completions">
      <input name="path" defaultValue="/v1" />
    </Field>
  </div>
);
