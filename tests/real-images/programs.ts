/** Programs that courses ask for, as their makers or conda-forge publish them, each with a small job. */
import { mongoRequest } from "./mongo-request";

export interface RealProgram {
    /** Installed in /opt/env. */
    conda?: string[];
    /** A wheel for musl, unpacked in /opt/env. */
    wheel?: string;
    /** Patterns for tar: large parts that the job does not use. */
    without?: string[];
    files: Record<string, string>;
    /** For bash, beside the files. */
    job: string;
    /** Its whole output, as a native run prints it. */
    prints: string;
}

const COMPILERS = ["./libexec/gcc", "./lib/gcc", "./x86_64-conda-linux-gnu", "./bin/x86_64-conda-*"];

const TOTAL = mongoRequest({
    aggregate: "orders",
    pipeline: [
        { $group: { _id: 0, sum: { $sum: "$price" } } },
        { $project: { text: { $concat: ["total=", { $toString: "$sum" }, ";"] } } },
    ],
    cursor: {},
});

export const realPrograms = {
    mongo: {
        conda: ["mongodb=8.0"],
        without: ["./bin/mongos"],
        files: { requests: mongoRequest({ insert: "orders", documents: [{ price: 19 }, { price: 23 }] }) + TOTAL },
        job: `mkdir /db && mongod --dbpath /db --fork --logpath /log >/dev/null
            exec 3<>/dev/tcp/127.0.0.1/27017 && printf "$(cat requests)" >&3
            read -r -d = -u 3 && read -r -d ';' -u 3 total && echo "$total"`,
        prints: "42",
    },
    mysql: {
        conda: ["mysql-server=9", "mysql-client=9"],
        without: ["./lib/plugin/debug", "./bin/*test*"],
        files: {
            "job.sql": `CREATE DATABASE shop; USE shop; CREATE TABLE orders (id INT PRIMARY KEY, price DECIMAL(6, 2));
                INSERT INTO orders VALUES (1, 19.25), (2, 23.5); SELECT SUM(price) FROM orders;`,
        },
        job: `mysqld --initialize-insecure --user=root --datadir=/db && mysqld --daemonize --user=root --datadir=/db >&2
            mysql --skip-column-names <job.sql`,
        prints: "42.75",
    },
    r: {
        conda: ["r-base=4"],
        without: COMPILERS,
        files: { "job.R": 'cat(sprintf("%.6f\\n", coef(lm(mpg ~ wt + hp, mtcars))[["wt"]]))' },
        job: "ln -s which.debianutils /usr/bin/which && Rscript job.R",
        prints: "-3.877831",
    },
    dotnet: {
        conda: ["dotnet-sdk=10"],
        without: [
            "./lib/dotnet/templates",
            "./lib/dotnet/packs",
            "*/FSharp",
            "*/DotnetTools",
            "*/Sdks",
            "*/Containers",
        ],
        files: {
            "job.cs": "using System.Linq; System.Console.WriteLine(Enumerable.Range(1, 100).Sum(n => n * n));",
            "job.runtimeconfig.json":
                '{"runtimeOptions":{"framework":{"name":"Microsoft.NETCore.App","version":"10.0.0"}}}',
        },
        job: `PATH=/opt/env/lib/dotnet:$PATH && lib=$(echo /opt/env/lib/dotnet/shared/Microsoft.NETCore.App/*)
            dotnet /opt/env/lib/dotnet/sdk/*/Roslyn/bincore/csc.dll -nologo -out:job.dll job.cs \\
                -r:"$lib"/System.{Private.CoreLib,Runtime,Console,Linq}.dll
            dotnet job.dll`,
        prints: "338350",
    },
    node: {
        conda: ["nodejs=26"],
        files: {
            "job.mjs": `import { createServer } from "node:http";
                const server = createServer(({ url }, response) => response.end(url.toUpperCase())).listen(80);
                console.log(await (await fetch("http://localhost/hello")).text());
                server.close();`,
        },
        job: "node job.mjs",
        prints: "/HELLO",
    },
    java: {
        conda: ["openjdk=25"],
        without: ["*/jmods", "*/src.zip"],
        files: { "Job.java": "void main() { IO.println(BigInteger.TWO.pow(100).nextProbablePrime()); }" },
        job: "java Job.java",
        prints: "1267650600228229401496703205653",
    },
    musl: {
        wheel: "ruff==0.14.0",
        files: { "job.py": "x={'a':1,'b':[2,3]}" },
        job: "ruff format - <job.py",
        prints: 'x = {"a": 1, "b": [2, 3]}',
    },
    pytorch: {
        conda: ["python=3.13", "pytorch=2.*=cpu_generic*", "libblas=*=*openblas"],
        without: ["*/torch/include", "*/torch/test", "*/sympy/*/tests"],
        files: {
            "job.py": `import torch
x = torch.arange(12.0).reshape(6, 2).sin()
y = x @ torch.tensor([2.0, -3.0])
w = torch.zeros(2, requires_grad=True)
for _ in range(200):
    (slope,) = torch.autograd.grad(((x @ w - y) ** 2).mean(), w)
    w.data -= 0.5 * slope
print(*(f"{one:.3f}" for one in w.tolist()))
`,
        },
        job: "python job.py",
        prints: "2.000 -3.000",
    },
} satisfies Record<string, RealProgram>;

export type RealName = keyof typeof realPrograms;
