-- Prepares the global variables of scripts.
-- Redis has changed Lua so that scripts cannot modify these tables. Here, scripts get an empty table that reads from the real one.
local getinfo, sethook = debug.getinfo, debug.sethook
local error, pcall, rawget, select, setmetatable, tostring, type, xpcall =
    error, pcall, rawget, select, setmetatable, tostring, type, xpcall
local find, gsub = string.find, string.gsub

local MODIFIED = "Attempt to modify a readonly table"
local NAMES = {
    "assert", "collectgarbage", "error", "gcinfo", "ipairs", "rawequal",
    "select", "tonumber", "tostring", "type", "unpack", "xpcall", "_VERSION",
}
local INSTRUCTIONS_BETWEEN_CHECKS = 10000

-- The real table of each protected one.
local content = {}

local function protect(table)
    local protected = setmetatable({}, {
        __index = table,
        __newindex = function(_, key)
            -- The library sets this variable after each call of a Java function.
            if key ~= "__jthrowable__" then
                error(MODIFIED, 2)
            end
        end,
        __metatable = false,
    })
    content[protected] = table
    return protected
end

-- Makes a function of Lua accept protected tables. Its errors name the line of the script.
local function guard(name, original, modifies)
    local function finish(isDone, ...)
        if isDone then
            return ...
        end
        local message = gsub(..., "'%?'", "'" .. name .. "'")
        error(message, find(message, "^invalid key") and 0 or 4)
    end
    return function(...)
        local real = content[(...)]
        if real and modifies then
            error(MODIFIED, 0)
        elseif real then
            return original(real, select(2, ...))
        end
        return finish(pcall(original, ...))
    end
end

local function caught(isDone, ...)
    local failure = ...
    -- observed: 7.2 returns the message of an error of a command, not its table.
    if not isDone and type(failure) == "table" and type(rawget(failure, "err")) == "string" then
        return false, failure.err
    end
    return isDone, ...
end

-- Adds the place to an error that the script has not caught: the function that has failed, or its caller if it is not written in Lua.
local function describe(failure)
    local level = 2
    local place = getinfo(level, "Sl")
    if place.what == "C" then
        level = level + 1
        place = getinfo(level, "Sl")
    end
    while place and place.what ~= "C" and place.source == "=[C]" do
        level = level + 1
        place = getinfo(level, "Sl")
    end
    if type(failure) ~= "table" then
        failure = tostring(failure)
    end
    return { value = failure, source = place and place.source or "=[C]", line = place and place.currentline or -1 }
end

local bytes = { ["\192\128"] = "\0" }
for i = 128, 191 do
    bytes["\194" .. string.char(i)] = string.char(i)
    bytes["\195" .. string.char(i)] = string.char(i + 64)
end

-- As in Redis, a script cannot load compiled code. Lua does not verify such code, so it could crash the JVM.
local load, loadstring = load, loadstring
local function loadText(...)
    local text = ...
    if type(text) == "string" and find(text, "^\27") then
        return nil, "attempt to load a binary chunk"
    end
    local isDone, program, problem = pcall(loadstring, ...)
    if not isDone then
        error(program, 0)
    elseif program then
        return program
    end
    return nil, problem
end

local function loadPieces(...)
    local next, name = ...
    if type(next) ~= "function" then
        error(select(2, pcall(load, ...)), 0)
    end
    local text = ""
    for piece in next do
        if piece == "" then
            break
        end
        text = text .. piece
    end
    return loadText(text, name or "=(load)")
end

local function refuse(reason)
    error({ err = "ERR " .. reason })
end

local TYPES_OF_REGISTRATION = { function_name = "string", description = "string", callback = "function", flags = "table" }

-- Reads the arguments of redis.register_function: a name and a function, or one table.
local function registration(...)
    local count, first, second = select("#", ...), ...
    if count == 2 then
        if type(first) ~= "string" and type(first) ~= "number" then
            refuse("first argument to redis.register_function must be a string")
        elseif type(second) ~= "function" then
            refuse("second argument to redis.register_function must be a function")
        end
        return { function_name = tostring(first), callback = second }
    elseif count ~= 1 then
        refuse("wrong number of arguments to redis.register_function")
    elseif type(first) ~= "table" then
        refuse("calling redis.register_function with a single argument is only applicable to Lua table (representing named arguments).")
    end
    local given = {}
    for name, value in pairs(first) do
        local expected = TYPES_OF_REGISTRATION[name] or refuse("unknown argument given to redis.register_function")
        if type(value) ~= expected and name == "flags" then
            refuse("flags argument to redis.register_function must be a table representing function flags")
        elseif type(value) ~= expected then
            refuse(name .. " argument given to redis.register_function must be a " .. expected)
        end
        given[name] = value
    end
    if not (given.function_name and given.callback) then
        refuse("redis.register_function must get a " .. (given.function_name and "callback" or "function name") .. " argument")
    end
    return given
end

local function unknownGlobal(_, name)
    if name ~= "__jthrowable__" then
        error("Script attempted to access nonexistent global variable '" .. tostring(name) .. "'", 2)
    end
end

-- Runs the code of a library, and returns its functions, or nil and the error. Meanwhile the only global variable is a part of the table redis.
local function register(program, globals)
    local functions, hidden, redis = {}, {}, {}
    for name, value in pairs(content[globals.redis]) do
        redis[name] = (name == "log" or find(name, "^LOG_") or find(name, "^REDIS_")) and value or nil
    end
    function redis.register_function(...)
        if not hidden then
            refuse("redis.register_function can only be called on FUNCTION LOAD command")
        end
        functions[#functions + 1] = registration(...)
    end
    for name, value in pairs(globals) do
        hidden[name], globals[name] = value, nil
    end
    globals.redis = protect(setmetatable(redis, { __index = unknownGlobal }))
    local isDone, failure = pcall(program)
    content[globals.redis] = nil
    for name, value in pairs(hidden) do
        globals[name] = value
    end
    hidden = nil
    return isDone and functions or nil, failure
end

local function prepare(libraries, isLate, enclose)
    local globals = {}
    for _, name in ipairs(NAMES) do
        globals[name] = _G[name]
    end
    globals.load, globals.loadstring = enclose(guard("load", loadPieces)), enclose(guard("loadstring", loadText))
    globals.getmetatable = enclose(guard("getmetatable", getmetatable))
    globals.next = enclose(guard("next", next))
    globals.pairs = enclose(guard("pairs", pairs))
    globals.rawget = enclose(guard("rawget", rawget))
    globals.rawset = enclose(guard("rawset", rawset, true))
    globals.setmetatable = enclose(guard("setmetatable", setmetatable, true))
    globals.pcall = function(...)
        -- observed: without an argument, 7.2 tries to call true.
        if select("#", ...) == 0 then
            return caught(pcall(true))
        end
        return caught(pcall(...))
    end
    math.random, math.randomseed = libraries.math.random, libraries.math.randomseed
    libraries.math, libraries.string, libraries.table = math, string, table
    for name, library in pairs(libraries) do
        globals[name] = protect(library)
    end
    getmetatable("").__metatable = protect({ __index = globals.string })
    setmetatable(globals, { __index = unknownGlobal, __metatable = protect({}) })
    globals._G = protect(globals)

    local function check()
        if isLate() then
            -- Each further instruction fails too. So the script cannot catch the error and go on.
            sethook(check, "", 1)
            error("too late", 0)
        end
    end

    local function compile(program, source)
        sethook()
        return loadText(program, source)
    end

    local function runLibrary(program)
        return register(function()
            -- A library cannot catch an error, so one error ends it.
            sethook(function()
                if isLate() then
                    sethook()
                    refuse("FUNCTION LOAD timeout")
                end
            end, "", INSTRUCTIONS_BETWEEN_CHECKS)
            program()
            sethook()
        end, globals)
    end

    local function run(program, keys, arguments, isFunction)
        sethook(check, "", INSTRUCTIONS_BETWEEN_CHECKS)
        if isFunction then
            return xpcall(function()
                return (program(keys, arguments))
            end, describe)
        end
        globals.KEYS, globals.ARGV = keys, arguments
        return xpcall(program, describe)
    end

    setfenv(0, globals._G)
    return compile, runLibrary, run, getinfo
end

return prepare, function(text)
    return (gsub(text, "[\192\194\195][\128-\191]", bytes))
end
