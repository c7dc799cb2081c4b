export default function handle(value) {
  console.log(`handled ${value}`);
}
