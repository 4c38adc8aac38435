%% A real node runs this script after its boot, and then answers the questions of NodeAgent.
%% The management API cannot raise an alarm, and its numbers are some seconds old.

Folder = os:getenv("TESTKIT_FOLDER").
PatienceMillis = 2000.
Words = fun(Terms) -> [io_lib:format("~w ", [Term]) || Term <- Terms] end.

%% A file stands for an alarm, so the alarm lasts through a restart and can begin during a pause.
Adjust = fun(Raised) ->
    Wanted = [Kind || Kind <- [memory, disk], filelib:is_file(filename:join(Folder, [Kind, ".alarm"]))],
    [rabbit_alarm:set_alarm({{resource_limit, Kind, node()}, []}) || Kind <- Wanted -- Raised],
    [rabbit_alarm:clear_alarm({resource_limit, Kind, node()}) || Kind <- Raised -- Wanted],
    catch rabbit_alarm:get_alarms(),
    Wanted
end.
Watch = fun Again(Raised) ->
    receive Asker -> Now = Adjust(Raised), Asker ! adjusted, Again(Now)
    after 200 -> Again(Adjust(Raised))
    end
end.
FirstAlarms = Adjust([]).
Watcher = spawn(fun() -> Watch(FirstAlarms) end).

IsQuorum = fun(Queue) -> amqqueue:get_type(Queue) =:= rabbit_quorum_queue end.
Member = fun(Queue) -> {element(1, amqqueue:get_pid(Queue)), node()} end.
IsHome = fun(Queue) -> amqqueue:qnode(Queue) =:= node() end.
IsPlain = fun(Queue) ->
    amqqueue:is_durable(Queue) andalso not amqqueue:is_auto_delete(Queue)
        andalso lists:member(amqqueue:get_type(Queue), [rabbit_classic_queue, rabbit_quorum_queue])
        andalso lists:keydelete(<<"x-queue-type">>, 1, amqqueue:get_arguments(Queue)) =:= []
        andalso {amqqueue:get_policy(Queue), amqqueue:get_operator_policy(Queue)} =:= {undefined, undefined}
end.
Role = fun(Queue) ->
    case IsQuorum(Queue) of
        true -> case ets:lookup(ra_state, element(1, Member(Queue))) of [Row] -> element(2, Row); [] -> none end;
        false -> case IsHome(Queue) of true -> leader; false -> none end
    end
end.

%% The leader of a quorum queue answers a consistent query only if a majority follows it.
Facts = fun(Queue) ->
    case IsQuorum(Queue) of
        true ->
            Count = fun(State) ->
                %% The queue also lists each unacknowledged basic.get, but without a mode of acknowledgement.
                Modes = [element(3, Each) || Each <- maps:values(rabbit_fifo:query_consumers(State))],
                {rabbit_fifo:overview(State), length([Mode || Mode <- Modes, Mode =/= undefined])}
            end,
            {ok, {#{num_ready_messages := Ready, num_checked_out := Held, num_messages := All}, Consumers}, {_, Leader} = Id} =
                ra:consistent_query(Member(Queue), Count, PatienceMillis),
            {ok, Members, _} = ra:members(Id, PatienceMillis),
            [Ready, Held, Consumers, All - Ready - Held, Leader | [Node || {_, Node} <- Members]];
        false ->
            [{_, Ready}, {_, Held}, {_, Consumers}] =
                rabbit_amqqueue:info(Queue, [messages_ready, messages_unacknowledged, consumers]),
            [Ready, Held, Consumers, 0, node(), node()]
    end
end.

Answer = fun
    (<<"alarms">>) ->
        Watcher ! self(),
        receive adjusted -> "ok" after PatienceMillis -> "late" end;
    (<<"leads">>) ->
        Words([lists:member(leader, lists:map(Role, rabbit_amqqueue:list()))]);
    (<<"plain">>) ->
        Line = fun(Queue) ->
            {resource, Host, queue, Name} = amqqueue:get_name(Queue),
            ["\n", base64:encode(Host), " ", base64:encode(Name), " ", atom_to_list(IsQuorum(Queue))]
        end,
        ["ok" | [Line(Queue) || Queue <- rabbit_amqqueue:list(), IsPlain(Queue)]];
    (<<"recovered">>) ->
        true = rabbit:is_serving(),
        [Facts(Queue) || Queue <- rabbit_amqqueue:list(), Role(Queue) =/= none],
        Words([length(rabbit_nodes:list_running()), length(rabbit_amqqueue:list())]);
    (<<"queue", H, Host:H/binary, N, Name:N/binary>>) ->
        case rabbit_amqqueue:lookup(rabbit_misc:r(Host, queue, Name)) of
            {error, not_found} -> "unknown";
            {ok, Queue} -> leader = Role(Queue), ["ok " | Words(Facts(Queue))]
        end;
    (<<"declare", H, Host:H/binary, U, Name:U/binary, Fields/binary>>) ->
        {ok, User} = rabbit_access_control:check_user_login(Name, []),
        Method = rabbit_framing_amqp_0_9_1:decode_method_fields('queue.declare', Fields),
        try rabbit_channel:handle_method(Method, none, #{}, none, Host, User) of
            _ -> "ok"
        catch exit:{amqp_error, _, Reason, _} -> ["refused ", Reason]
        end;
    (<<"import", Json/binary>>) ->
        case rabbit_definitions:import_raw(Json) of
            ok -> "ok";
            {error, Reason} when is_binary(Reason) -> ["refused ", Reason];
            {error, Reason} -> io_lib:format("refused ~0tp", [Reason])
        end
end.

Serve = fun(Socket) ->
    case gen_tcp:recv(Socket, 0, 60000) of
        {ok, Question} ->
            Text = try Answer(Question) catch _:Problem -> io_lib:format("failed ~0tp", [Problem]) end,
            gen_tcp:send(Socket, unicode:characters_to_binary(Text));
        {error, _} -> closed
    end
end.
Accept = fun Next(Listener) ->
    {ok, Socket} = gen_tcp:accept(Listener),
    spawn(fun() -> Next(Listener) end),
    Serve(Socket)
end.
spawn(fun() ->
    Options = [binary, {packet, 4}, {active, false}, {ip, {127, 0, 0, 1}}, {reuseaddr, true}],
    {ok, Listener} = gen_tcp:listen(list_to_integer(os:getenv("TESTKIT_PORT")), Options),
    spawn(fun() -> Accept(Listener) end),
    timer:sleep(infinity)
end).
