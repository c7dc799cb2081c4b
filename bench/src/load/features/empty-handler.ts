/** The handler that runs on worker threads. */
export default function handle(): void {}
