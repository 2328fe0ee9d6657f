// An open event stream.
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { get, type IncomingMessage } from 'node:http';
import { until } from '../locks/cluster.js';

export class Stream {
  text = '';
  readonly ended: Promise<unknown>;

  private constructor(readonly response: IncomingMessage) {
    response
      .setEncoding('utf8')
      .on('data', (chunk: string) => {
        this.text += chunk;
      })
      .on('error', () => undefined);
    this.ended = new Promise((resolve) => response.on('close', resolve));
  }

  static async open(url: string, token?: string): Promise<Stream> {
    const [response] = (await once(
      get(url, { agent: false, headers: token === undefined ? {} : { Authorization: `Bearer ${token}` } }),
      'response',
    )) as [IncomingMessage];
    assert.equal(response.statusCode, 200);
    return new Stream(response);
  }

  sees(text: string): Promise<unknown> {
    return until(text, () => this.text.includes(text));
  }
}
