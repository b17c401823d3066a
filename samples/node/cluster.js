// Runs tidemark.jar for a test, or the image that TIDEMARK_IMAGE names.
const { spawn } = require('node:child_process');
const readline = require('node:readline');

const JAR = process.env.TIDEMARK_JAR ?? '../../fixture-core/standalone/target/tidemark.jar';
const IMAGE = process.env.TIDEMARK_IMAGE;
const COMMAND = IMAGE
  ? ['docker', 'run', '--rm', '--interactive', '-p', '127.0.0.1:8080:8080', '-p', '127.0.0.1:9092-9094:9092-9094', IMAGE]
  : ['java', '-jar', JAR];

/** Starts a cluster. The options are those of the command line. */
async function startCluster(...options) {
  // The cluster stops when its input ends, which also happens when this process is killed.
  const program = spawn(COMMAND[0], [...COMMAND.slice(1), '--stop-with-input', ...options], {
    stdio: ['pipe', 'pipe', 'inherit'],
  });
  const addresses = {};
  for await (const line of readline.createInterface({ input: program.stdout })) {
    const [name, value] = line.split('=', 2);
    addresses[name] = value;
    if (name === 'bootstrap.servers') {
      return {
        bootstrapServers: value.split(','),
        schemaRegistryUrl: addresses['schema.registry.url'],
        send: (method, path, body) => send(method, addresses['control.url'] + path, body),
        stop: () => stop(program),
      };
    }
  }
  throw new Error('The cluster did not start');
}

async function send(method, url, body) {
  const response = await fetch(url, { method, body });
  const answer = await response.json();
  if (!response.ok) {
    throw new Error(answer.error);
  }
  return answer;
}

function stop(program) {
  return new Promise((resolve) => {
    program.on('exit', resolve);
    program.stdin.end();
  });
}

module.exports = { startCluster };
