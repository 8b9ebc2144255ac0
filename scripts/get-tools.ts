/** Installs the tools of `npm run lint`, so that it doesn't need the registry later. */
import { useTools } from "./tools.ts";

await useTools();
