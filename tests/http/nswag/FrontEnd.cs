// A front end on the client that NSwag generates. It prints what it reads, and nswag.test.ts compares that.
//
//   FrontEnd SERVER PROJECT STAGE FORM STUDY, with TOKEN in the environment
using System;
using System.IO;
using System.Linq;
using System.Net.Http;
using System.Threading.Tasks;
using Evidenced;

var http = new HttpClient();
http.DefaultRequestHeaders.Authorization = new("Bearer", Environment.GetEnvironmentVariable("TOKEN"));
var client = new EvidencedClient(http) { BaseUrl = args[0] };
Guid project = Guid.Parse(args[1]), stage = Guid.Parse(args[2]), form = Guid.Parse(args[3]), study = Guid.Parse(args[4]);

string NewKey() => Guid.NewGuid().ToString();

Task<SessionReceipt> Save(params AnswerChangeInput[] answers) =>
    client.SaveAsync(project, study, form, NewKey(), new SaveRequest { Stage = stage, FormVersion = 1, Answers = answers });

async Task<Problem> Refusal(Task call)
{
    try
    {
        await call;
    }
    catch (ApiException<Problem> refused)
    {
        return refused.Result;
    }
    throw new InvalidOperationException("The call was not refused.");
}

var invalid = await Refusal(Save(new AnswerChangeInput { Question = "participants", Value = "many" }));
Console.WriteLine($"{invalid.Outcome} {invalid.Errors.Single().Code}");

var saved = await Save(
    new AnswerChangeInput { Question = "randomised", Value = true },
    new AnswerChangeInput { Question = "participants", Value = 44 },
    new AnswerChangeInput { Question = "dose", Value = "1.50" },
    new AnswerChangeInput { Question = "setting", Value = new[] { "home" } });
Console.WriteLine($"{saved.State} {saved.VersionId}");

var session = await client.GetSessionAsync(project, study, form);
var values = session.Answers.OrderBy(answer => answer.Question).Select(answer => answer.Value);
Console.WriteLine(Newtonsoft.Json.JsonConvert.SerializeObject(values));

var stale = await Refusal(Save(new AnswerChangeInput { Question = "participants", Value = 45 }));
Console.WriteLine($"{stale.Status} {stale.Outcome} {stale.Retryable} {stale.Base} {stale.Current}");

var unready = await Refusal(
    client.CompleteStageAsync(project, stage, NewKey(), "wait=30", new CompleteStageRequest()));
Console.WriteLine($"{unready.Outcome} {unready.Operation.Result.Blockers.Single().Kind}");

#if WHOLE
const string Title = "Aspirin für Kinder";
var file = new MemoryStream(System.Text.Encoding.UTF8.GetBytes($"title,year\n\"{Title}\",2019\n"));
var imported = await client.CreateImportAsync(
    project, NewKey(), new FileParameter(file, "search.csv", "text/csv"), prefer: "wait=30");
Console.WriteLine(imported.Status);

async Task PrintDownload(Task<FileResponse> call, string wanted)
{
    using var download = await call;
    var text = await new StreamReader(download.Stream).ReadToEndAsync();
    Console.WriteLine($"{download.Headers["Content-Type"].Single().Split(';')[0]} {text.Contains(wanted)}");
}

await PrintDownload(client.ExportReferencesCsvAsync(project), Title);
await PrintDownload(client.ExportReferencesRisAsync(project), $"TI  - {Title}");
await PrintDownload(client.VerifyProjectAsync(project), "}\n");

// This client omits a null member, so it says "none" with Clear.
var screening = new CreateStageRequest { Name = "Abstracts", Profile = new() { Agreement = new() { Mode = AgreementMode.Single } } };
await client.CreateStageAsync(project, NewKey(), screening);

async Task<bool> TakesEveryStudy(params string[] clear)
{
    var made = await client.CreateStageAsync(project, NewKey(), new() { Name = "Later", RequiresInclude = null, Clear = clear });
    return (await client.GetStageAsync(project, made.Id)).RequiresInclude == null;
}
Console.WriteLine($"{await TakesEveryStudy()} {await TakesEveryStudy("requiresInclude")}");

var definition = new AnalysisDefinitionInput
{
    Name = "Falls", FormId = form, Outcomes = ["Falls"], Times = [""], Measure = EffectMeasure.Rate, AxisTo = "5",
};
async Task<AnalysisDefinition> Stored() => (await client.ListAnalysesAsync(project)).Items.Single().Definition;

var analysis = await client.CreateAnalysisAsync(
    project, NewKey(), new() { Definition = definition, Clear = ["predictionInterval"] });
var stored = await Stored();
Console.WriteLine($"{stored.PredictionInterval == null} {stored.CriticalRisk} {stored.AxisTo}");

var next = Newtonsoft.Json.Linq.JObject.FromObject(stored).ToObject<AnalysisDefinitionInput>();
next.AxisTo = null;
Task Update(params string[] clear) =>
    client.UpdateAnalysisAsync(project, analysis.Id, NewKey(), new() { BaseVersion = 1, Definition = next, Clear = clear });
var omitted = (await Refusal(Update())).Errors.Single();
await Update("axisTo");
Console.WriteLine($"{omitted.Code} {omitted.Pointer} {(await Stored()).AxisTo == null}");

async Task<bool> HasFundingAfter(string funding, params string[] clear)
{
    var before = await client.GetProtocolAsync(project);
    var statements = Newtonsoft.Json.Linq.JObject.FromObject(before.Statements).ToObject<ProtocolStatementsInput>();
    statements.Funding = funding;
    await client.SetProtocolAsync(project, NewKey(), new() { BaseVersion = before.Version, Statements = statements, Clear = clear });
    return (await client.GetProtocolAsync(project)).Statements.Funding != null;
}
Console.WriteLine($"{await HasFundingAfter("None")} {await HasFundingAfter(null, "funding")}");
#endif
