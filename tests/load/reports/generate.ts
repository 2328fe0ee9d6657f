// generate FILE SCALE: writes the dump of a generated review, and prints its ids.
import { Daemon } from '../../http/support/daemon.js';
import { dump, generate } from './review.js';

const [file = '', scale = '1'] = process.argv.slice(2);
const daemon = await Daemon.start({ store: 'embedded' });
const review = await generate(daemon, Number(scale));
await dump(review, file);
await daemon.done();
console.log({ file, project: review.project, form: review.form, administrator: review.admin.id });
