-- wrk script for server.ts. Each request saves ten neighbouring answers in a random session, under a new command id.
local function digits(count)
  local text = ""
  for _ = 1, count do text = text .. string.format("%x", math.random(0, 15)) end
  return text
end

function init(args)
  math.randomseed(tonumber(args[1])) -- a repeated command id would be replayed, not saved
  wrk.method = "POST"
  wrk.headers["Content-Type"] = "application/json"
end

function request()
  local study, reviewer, first, answers = math.random(1000), math.random(2), math.random(191), {}
  for question = first, first + 9 do
    answers[#answers + 1] = string.format('{"question":%d,"answer":{"value":"%s"}}', question, digits(16))
  end
  return wrk.format(nil, nil, nil, string.format(
    '{"commandId":"%s-%s-4%s-8%s-%s","studyId":%d,"sessionId":%d,"userId":%d,"formVersion":1,"answers":[%s]}',
    digits(8), digits(4), digits(3), digits(3), digits(12), study, study * 100 + reviewer, reviewer,
    table.concat(answers, ",")))
end
