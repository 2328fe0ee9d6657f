// A sanitizer's report or a crash of any program that a test starts fails that test.
//
// Tests give programs an environment of their own, discard their output and expect failures. So this adds the
// sanitizers' options to every child process, which then report to files. support/daemon.ts adds unexpected exits.
import childProcess from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import { basename, join } from 'node:path';

function sanitizerOptions(directory, { ASAN_OPTIONS = '', UBSAN_OPTIONS = '' }) {
  const log = `log_path=${directory}/report:log_exe_name=1`;
  return {
    ASAN_OPTIONS: `strict_string_checks=1:detect_leaks=1:handle_abort=1:handle_sigill=1:handle_sigtrap=1:${ASAN_OPTIONS}:${log}`,
    // Beside ASan, gcc's UBSan writes only to stderr. ASan reports its trap or abort, with the stack.
    UBSAN_OPTIONS: `print_stacktrace=1:halt_on_error=1:abort_on_error=1:${UBSAN_OPTIONS}:${log}`,
  };
}

function noteSignal(directory, program, signal) {
  if (signal && basename(program) === 'evidencectl')
    writeFileSync(join(directory, randomUUID()), `evidencectl ended with ${signal}`);
}

/** All of spawn, exec, execFile and fork come through this method. */
function watchAsynchronous(directory) {
  const { prototype } = childProcess.ChildProcess;
  const { spawn } = prototype;
  prototype.spawn = function (options) {
    const given = Object.fromEntries(options.envPairs.map((pair) => pair.split(/=(.*)/s)));
    const env = { ...given, ...sanitizerOptions(directory, given) };
    this.on('exit', (_, signal) => this.killed || noteSignal(directory, options.file, signal));
    return spawn.call(this, { ...options, envPairs: Object.entries(env).map((pair) => pair.join('=')) });
  };
}

function watchSynchronous(directory, name) {
  const run = childProcess[name];
  childProcess[name] = (program, ...rest) => {
    const words = Array.isArray(rest[0]) ? [rest.shift()] : [];
    const { env = process.env, ...options } = rest.at(-1) ?? {};
    try {
      const result = run(program, ...words, { ...options, env: { ...env, ...sanitizerOptions(directory, env) } });
      noteSignal(directory, program, result?.signal);
      return result;
    } catch (error) {
      noteSignal(directory, program, error.signal);
      throw error;
    }
  };
}

// Not in TMPDIR, which may be a /dev/shm that a test hides from its daemon.
const directory = mkdtempSync('/tmp/evidenced-faults-');
process.env.EVIDENCED_TEST_FAULTS = directory;
watchAsynchronous(directory);
for (const name of ['spawnSync', 'execFileSync', 'execSync']) watchSynchronous(directory, name);
syncBuiltinESMExports();

export const faultCount = () => readdirSync(directory).length;

// A report may still be growing when a test ends, so the texts are printed when the process ends. A fault fails its file,
// which is then the last of that process.
process.on('exit', () => {
  for (const name of readdirSync(directory)) {
    const lines = [name, ...readFileSync(join(directory, name), 'utf8').split('\n')];
    for (const line of lines) if (!line.includes('"event":"request-ended"')) console.error(`fault: ${line}`);
    process.exitCode = 1;
  }
  rmSync(directory, { recursive: true });
});
