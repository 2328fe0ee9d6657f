// A language model of one layer, with random weights and a token for each byte, as a GGUF file.
import { generator } from '../../http/support/random.js';

const [WIDTH, ALIGNMENT] = [32, 32];
const [UINT32, INT32, FLOAT32, STRING, ARRAY] = [4, 5, 6, 8, 9];
const [NORMAL, UNKNOWN, CONTROL, BYTE] = [1, 2, 3, 6];
const SPECIAL = ['<unk>', '<s>', '</s>'];
const BYTES = Array.from({ length: 256 }, (_, byte) => `<0x${byte.toString(16).toUpperCase().padStart(2, '0')}>`);
const TOKENS = [...SPECIAL, ...BYTES, '▁'];

/** They end a text or a number soon. At temperature 0 the model takes the likeliest that the schema allows, so they differ. */
const ENDINGS: Record<string, number> = { '"': 1.2, ',': 1, '}': 0.8, '0': 0.8 };

/** Unprintable bytes would make invalid UTF-8, which is a 500. */
function biasOf(token: number): number {
  const byte = token - SPECIAL.length;
  if (byte >= 0 && byte < 256 && (byte < 32 || byte > 126)) return -10;
  return ENDINGS[String.fromCharCode(byte)] ?? 0;
}

/** The first dimension of every embedding is 1, so the output's first column is a bias. The server ignores its flag for that. */
function fixedWeight(tensor: string, at: number): number | undefined {
  if (tensor.endsWith('norm')) return 1;
  if (at % WIDTH !== 0) return undefined;
  return tensor === 'token_embd' ? 1 : tensor === 'output' ? biasOf(at / WIDTH) : undefined;
}

const u32 = (n: number) => Buffer.from(Uint32Array.of(n).buffer);
const u64 = (n: number) => Buffer.from(BigUint64Array.of(BigInt(n)).buffer);
const f32 = (n: number) => Buffer.from(Float32Array.of(n).buffer);
const text = (value: string) => Buffer.concat([u64(Buffer.byteLength(value)), Buffer.from(value)]);
const list = (type: number, items: Buffer[]) => [u32(ARRAY), u32(type), u64(items.length), ...items];
const count = (n: number) => [u32(UINT32), u32(n)];

const METADATA = {
  'general.architecture': [u32(STRING), text('llama')],
  'llama.context_length': count(16_384),
  'llama.embedding_length': count(WIDTH),
  'llama.block_count': count(1),
  'llama.feed_forward_length': count(WIDTH),
  'llama.attention.head_count': count(1),
  'llama.attention.layer_norm_rms_epsilon': [u32(FLOAT32), f32(1e-5)],
  'tokenizer.ggml.model': [u32(STRING), text('llama')],
  'tokenizer.ggml.tokens': list(STRING, TOKENS.map(text)),
  'tokenizer.ggml.scores': list(
    FLOAT32,
    TOKENS.map(() => f32(0)),
  ),
  'tokenizer.ggml.token_type': list(INT32, [UNKNOWN, CONTROL, CONTROL, ...BYTES.map(() => BYTE), NORMAL].map(u32)),
};

const TENSORS: [name: string, shape: number[]][] = [
  ['token_embd', [WIDTH, TOKENS.length]],
  ['output', [WIDTH, TOKENS.length]],
  ...['output_norm', 'blk.0.attn_norm', 'blk.0.ffn_norm'].map((name): [string, number[]] => [name, [WIDTH]]),
  ...['attn_q', 'attn_k', 'attn_v', 'attn_output', 'ffn_gate', 'ffn_up', 'ffn_down'].map((name): [string, number[]] => [
    `blk.0.${name}`,
    [WIDTH, WIDTH],
  ]),
];

export function randomModel(): Buffer {
  const random = generator(1);
  const head = [Buffer.from('GGUF'), u32(3), u64(TENSORS.length), u64(Object.keys(METADATA).length)];
  for (const [key, value] of Object.entries(METADATA)) head.push(text(key), ...value);
  const weights: Buffer[] = [];
  for (const [name, shape] of TENSORS) {
    head.push(text(`${name}.weight`), u32(shape.length), ...shape.map(u64), u32(0), u64(4 * weights.length));
    for (let at = 0; at < shape.reduce((a, b) => a * b); at++)
      weights.push(f32(fixedWeight(name, at) ?? random(1000) / 10_000 - 0.05));
  }
  const header = Buffer.concat(head);
  return Buffer.concat([header, Buffer.alloc(-header.length & (ALIGNMENT - 1)), ...weights]);
}
