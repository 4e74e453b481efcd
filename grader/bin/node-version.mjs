// Stops a command on a Node that `engines` in package.json doesn't allow. It must run before any code that needs a newer Node.
const [major, minor] = process.versions.node.split('.').map(Number);
const isSupported = (major === 20 && minor >= 19) || (major === 22 && minor >= 12) || major >= 24;

if (!isSupported) {
  console.error(`The labs need Node.js 20.19+, 22.12+ or 24+, but this is ${process.versions.node}.
Install the LTS version from https://nodejs.org/en/download
Then open a new terminal, and run:  npm ci`);
  process.exit(2);
}
